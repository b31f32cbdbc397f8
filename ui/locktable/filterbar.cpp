// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/filterbar.h"

#include "assessment/assessment.h"
#include "assessment/suspicions.h"
#include "base/async/singleshot.h"
#include "common/figure.h"
#include "common/style/characterwidth.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/style/theme.h"
#include "common/widgets/labels.h"
#include "families/familyregistry.h"
#include "locktable/wordcompleter.h"
#include "table/filterremarks.h"
#include "table/unknownage.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QLocale>
#include <QMenu>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int leastCharacters = 28; // of the filter, whatever stands beside it

QStringList typedWords()
{
    QStringList words;
    for (const LockState state :
        { LockState::Held, LockState::NoTtl, LockState::Due, LockState::Stale, LockState::Quorum, LockState::Minority })
        words += QStringLiteral("state:") + lockStateName(state);
    for (const QByteArray& family : FamilyRegistry::instance().names())
        words += QStringLiteral("family:") + QString::fromLatin1(family);
    for (const LockMode mode : { LockMode::Exclusive, LockMode::Read, LockMode::Write, LockMode::Semaphore })
        words += QStringLiteral("mode:") + lockModeName(mode);
    for (const KeyType type : { KeyType::String, KeyType::Hash, KeyType::List, KeyType::Set, KeyType::SortedSet })
        words += QStringLiteral("type:") + keyTypeName(type);
    words += { QStringLiteral("key:"), QStringLiteral("key=="), QStringLiteral("holder:"), QStringLiteral("holder=="),
        QStringLiteral("holder:="), QStringLiteral("ttl<5s"), QStringLiteral("ttl>1m"), QStringLiteral("held<5s"),
        QStringLiteral("held>1m"), QStringLiteral("renewals>10"), QStringLiteral("waiters>0"),
        QStringLiteral("missed>0"), QStringLiteral("stuck:") };
    for (int kind = 0; kind < suspicionKindCount; ++kind)
        words += QStringLiteral("stuck:") + suspicionName(SuspicionKind(kind));
    for (int kind = 0; kind < int(ProblemKind::Misuse); ++kind)
        words += QStringLiteral("stuck:") + problemKindName(ProblemKind(kind));
    return words;
}

} // namespace

FilterBar::FilterBar(QWidget* returnFocusTo, QWidget* parent)
    : QWidget(parent)
    , m_returnFocusTo(returnFocusTo)
    , m_edit(new QLineEdit(this))
    , m_counts(new QLabel(this))
    , m_remarks(new QLabel(this))
    , m_row(new QHBoxLayout(this))
    , m_menu(new QMenu(this))
{
    m_row->setContentsMargins(0, 0, 0, 0);
    m_row->addWidget(m_edit, 1);
    m_row->setSpacing(8);
    m_row->addWidget(m_counts);
    addClearButton(m_edit);
    buildMenu();
    m_edit->setMinimumWidth(characterWidth(m_edit->fontMetrics()) * leastCharacters);
    m_edit->setPlaceholderText(tr("Find a job, key or holder"));
    m_edit->setAccessibleName(tr("Filter locks"));
    m_edit->setToolTip(
        tr("<p>All terms must match. Plain words are matched against the key, token and holder; patterns with <b>*</b> "
           "or <b>?</b> must match the whole key.</p><p>state:held, no_ttl, due, stale, quorum, minority · "
           "family:plain · mode:read · type:hash · key:orders · holder:worker-7 · holder:=worker-7 (exact match) · "
           "ttl&lt;5s · ttl&gt;1m · held&gt;1m · renewals&gt;10 · waiters&gt;0 · missed&gt;0 · stuck: (all possibly "
           "stuck locks) · stuck:no_ttl</p>"));
    m_edit->installEventFilter(this);
    m_counts->setAccessibleName(tr("Number of locks"));
    m_remarks->setObjectName(QStringLiteral("filterRemarks"));
    m_remarks->setAccessibleName(tr("How the filter was interpreted"));
    makeParagraph(m_remarks);
    m_remarks->setForegroundRole(QPalette::PlaceholderText);
    m_remarks->setContentsMargins(paneMargin, tightMargin, paneMargin, tightMargin);
    m_remarks->hide();
    connect(m_edit, &QLineEdit::textChanged, &m_debounce, qOverload<>(&QTimer::start));
    connect(m_edit, &QLineEdit::returnPressed, this, &FilterBar::publish);
    setUpSingleShot(m_debounce, 150ms, this, &FilterBar::publish);
    new WordCompleter(m_edit, typedWords);
}

void FilterBar::setCounts(qsizetype shown, qsizetype total, Picture picture)
{
    // Rows that have just ended may still be shown and no longer count.
    m_shown = std::min(shown, total);
    m_total = total;
    m_picture = picture;
    showCounts();
}

void FilterBar::setArranging(bool arranging)
{
    m_isArranging = arranging;
    showCounts();
}

void FilterBar::showCounts()
{
    const bool filtered = !m_edit->text().trimmed().isEmpty();
    QString text = filtered ? tr("%1 of %Ln locks", nullptr, int(m_total)).arg(QLocale().toString(qlonglong(m_shown)))
                            : tr("%Ln locks", nullptr, int(m_total));
    if (m_picture == Picture::Scanning)
        text = tr("%1 so far", "a number of locks").arg(text);
    else if (m_picture == Picture::Partial)
        text = tr("%1, incomplete", "a number of locks").arg(text);
    if (m_isArranging)
        text = tr("%1, sorting…", "a number of locks").arg(text);
    setFigureAmongWords(m_counts, text);
}

QString FilterBar::text() const { return m_edit->text(); }

void FilterBar::setText(const QString& text)
{
    if (text != m_edit->text()) {
        // Unlike QLineEdit::setText(), this lets Ctrl+Z bring back what the user had typed.
        QSignalBlocker blocker(m_edit); // textEdited() would open the completer
        m_edit->selectAll();
        m_edit->insert(text);
        blocker.unblock();
        Q_EMIT m_edit->textChanged(text);
    }
    publish();
}

QWidget* FilterBar::searchBox() const { return m_edit; }

void FilterBar::focusSearch()
{
    m_edit->setFocus(Qt::ShortcutFocusReason);
    m_edit->selectAll();
}

void FilterBar::buildMenu()
{
    m_menu->setObjectName(QStringLiteral("searchMenu"));
    QAction* open = m_edit->addAction(themedIcon(QStringLiteral("search")), QLineEdit::LeadingPosition);
    open->setObjectName(QStringLiteral("openSearchMenu"));
    open->setToolTip(tr("Saved views and grouping"));
    connect(
        open, &QAction::triggered, this, [this] { m_menu->popup(m_edit->mapToGlobal(m_edit->rect().bottomLeft())); });
    m_edit->findChildren<QToolButton*>().constLast()->setAccessibleName(open->toolTip());
}

void FilterBar::addMenu(QMenu* menu) { m_menu->addMenu(menu); }

void FilterBar::setViewsMenu(QMenu* menu)
{
    m_views = menu;
    addMenu(menu);
}

void FilterBar::addFilterButton(QToolButton* button)
{
    m_row->insertWidget(m_row->indexOf(m_counts), button);
    setTabOrder(m_edit, button);
}

void FilterBar::openViewsMenu()
{
    if (m_views)
        m_views->popup(m_edit->mapToGlobal(m_edit->rect().bottomLeft()));
}

void FilterBar::publish()
{
    m_debounce.stop();
    const LockFilter filter = LockFilter::parse(m_edit->text());
    const bool isValid = filter.errors().isEmpty();
    const QString remarks = isValid ? filterRemarks(m_edit->text()).join(QLatin1Char(' '))
                                    : tr("Invalid filter: %1").arg(filter.errors().first());
    QPalette colors;
    if (!isValid)
        colors.setColor(QPalette::PlaceholderText, currentColors().danger);
    m_remarks->setPalette(colors);
    m_filterRemarks = remarks;
    setUnknownAges(0);
    Q_EMIT filterChanged(filter);
}

void FilterBar::setUnknownAges(quint64 locks)
{
    const QString text = QString(m_filterRemarks + QLatin1Char(' ') + unknownAgeText(locks)).trimmed();
    m_remarks->setText(text);
    m_remarks->setHidden(text.isEmpty());
}

bool FilterBar::escape()
{
    if (!m_edit->text().isEmpty()) {
        m_edit->clear();
        publish();
        return true;
    }
    if (!m_returnFocusTo)
        return false;
    m_returnFocusTo->setFocus(Qt::OtherFocusReason);
    return true;
}

bool FilterBar::eventFilter(QObject* watched, QEvent* event)
{
    const bool isKey
        = watched == m_edit && (event->type() == QEvent::KeyPress || event->type() == QEvent::ShortcutOverride);
    if (!isKey)
        return QWidget::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key == Qt::Key_Escape) {
        if (event->type() == QEvent::KeyPress)
            return escape();
        event->accept();
        return true;
    }
    if (key == Qt::Key_Down && event->type() == QEvent::KeyPress && m_returnFocusTo) {
        if (m_debounce.isActive())
            publish();
        Q_EMIT downPressed();
        m_returnFocusTo->setFocus(Qt::OtherFocusReason);
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace lockscope
