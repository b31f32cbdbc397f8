// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitypane.h"

#include "common/figure.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/labels.h"
#include "common/widgets/viewsetup.h"
#include "trends/groupmetricsmodel.h"
#include "trends/groupmetricsview.h"

#include <QComboBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QToolButton>

namespace lockscope {

ActivityPane::ActivityPane(QWidget* parent)
    : QWidget(parent)
    , m_groups(new GroupMetricsModel(this))
    , m_header(new QWidget(this))
    , m_fold(new QToolButton(m_header))
    , m_count(mutedLabel({}, m_header))
    , m_note(new ElidedLabel(m_header))
    , m_period(new QComboBox(m_header))
    , m_expand(new QToolButton(m_header))
    , m_view(new GroupMetricsView(*m_groups, this))
{
    setObjectName(QStringLiteral("activityPane"));
    m_groups->setParent(m_view); // so that it outlives the view's destructor
    buildHeader();
    m_view->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    addParts(flushLayout<QVBoxLayout>(this, 0), { m_header, { m_view, 1 } });

    addResizeAction(tr("Increase height"), Qt::ALT | Qt::SHIFT | Qt::Key_Up, 1);
    addResizeAction(tr("Decrease height"), Qt::ALT | Qt::SHIFT | Qt::Key_Down, -1);
    setForm(Form::HeaderOnly);
    followRows();
}

void ActivityPane::buildHeader()
{
    m_fold->setObjectName(QStringLiteral("activityFold"));
    m_fold->setText(tr("Activity"));
    m_fold->setAutoRaise(true);
    m_fold->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_fold->setIconSize({ 10, 10 });
    makeBold(m_fold);
    connect(m_fold, &QToolButton::clicked, this, &ActivityPane::foldClicked);

    m_period->setObjectName(QStringLiteral("activityPeriod"));
    m_period->setAccessibleName(tr("Activity period"));
    // In the order of ActivityPeriod.
    m_period->addItems({ tr("Last 2 minutes"), tr("Last 15 minutes"), tr("Last 2 hours"), tr("Last 24 hours") });
    m_period->setFrame(false);
    keepFromWheel(m_period);
    connect(m_period, &QComboBox::currentIndexChanged, this, &ActivityPane::periodChanged);

    m_expand->setObjectName(QStringLiteral("activityExpand"));
    m_expand->setAutoRaise(true);
    connect(m_expand, &QToolButton::clicked, this, &ActivityPane::expandClicked);

    m_header->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    addParts(paddedLayout<QHBoxLayout>(m_header, { tightMargin, fineMargin, controlSpacing, fineMargin }, 8),
        { m_fold, m_count, { m_note, 1 }, m_period, m_expand });
}

void ActivityPane::addResizeAction(const QString& text, const QKeySequence& key, int steps)
{
    QAction* action = m_view->menu()->addAction(text);
    action->setShortcut(key);
    action->setShortcutContext(Qt::WidgetWithChildrenShortcut);
    addAction(action);
    connect(action, &QAction::triggered, this, [this, steps] { Q_EMIT resizeRequested(steps); });
}

void ActivityPane::setTable(const ActivityTable& table, const ActivitySearch& search)
{
    m_groups->setTable(table, search);
    followRows();
}

void ActivityPane::setSearch(const ActivitySearch& search)
{
    m_groups->setSearch(search);
    followRows();
}

void ActivityPane::followRows()
{
    m_view->horizontalHeader()->viewport()->update(); // the time axis
    setFigureAmongWords(m_count, countText());
    const QString note
        = m_groups->table().isIncomplete ? tr("Incomplete: some holds may have been missed.") : QString();
    if (note != m_note->text())
        m_note->setText(note);
    Q_EMIT rowsChanged();
}

QString ActivityPane::countText() const
{
    const auto active = int(m_groups->activeCount());
    if (active == 0)
        return m_groups->table().observedMs == 0 ? tr("Not observed") : tr("No acquisitions seen");
    if (m_groups->rowCount() < active)
        return tr("Matching groups: %1 of %2").arg(QString::number(m_groups->rowCount()), QString::number(active));
    return active == 1 ? tr("1 group") : tr("%1 groups").arg(active);
}

bool ActivityPane::hasRows() const { return m_groups->rowCount() > 0; }

qint64 ActivityPane::endMs() const { return m_groups->table().endMs; }

void ActivityPane::setPeriod(ActivityPeriod period) { m_period->setCurrentIndex(int(period)); }

ActivityPeriod ActivityPane::period() const { return ActivityPeriod(m_period->currentIndex()); }

int ActivityPane::headerHeight() const { return m_header->sizeHint().height(); }

int ActivityPane::leastOpenHeight() const
{
    return headerHeight() + m_view->horizontalHeader()->sizeHint().height()
        + m_view->verticalHeader()->defaultSectionSize();
}

int ActivityPane::fullHeight() const
{
    return leastOpenHeight() + std::max(m_groups->rowCount() - 1, 0) * m_view->verticalHeader()->defaultSectionSize();
}

void ActivityPane::focusRows() { m_view->setFocus(Qt::OtherFocusReason); }

void ActivityPane::setForm(Form form)
{
    if (std::exchange(m_form, form) == form)
        return;

    const bool isOpen = form != Form::HeaderOnly;
    if (!isOpen && m_view->hasFocus())
        m_fold->setFocus(Qt::OtherFocusReason);
    m_view->setVisible(isOpen);
    m_fold->setArrowType(isOpen ? Qt::DownArrow : Qt::RightArrow);
    m_fold->setToolTip(isOpen ? tr("Hide the activity") : tr("Show the activity"));
    m_expand->setText(form == Form::Expanded ? tr("Show list") : tr("Expand"));

    // Below the list, the splitter's handle is the upper margin.
    layout()->setContentsMargins(0, form == Form::Expanded ? tightMargin : 0, 0, 0);
}

bool ActivityPane::event(QEvent* event)
{
    if (event->type() == QEvent::Show)
        Q_EMIT shown();

    const bool isKey = event->type() == QEvent::ShortcutOverride || event->type() == QEvent::KeyPress;
    const int key = isKey ? static_cast<QKeyEvent*>(event)->key() : 0;
    const bool leavesExpanded = key == Qt::Key_Escape && m_form == Form::Expanded;
    // Del would seem to act on the focused group, but would release the lock that is selected in the list.
    if (!leavesExpanded && key != Qt::Key_Delete)
        return QWidget::event(event);

    event->accept();
    if (leavesExpanded && event->type() == QEvent::KeyPress)
        Q_EMIT expandClicked();
    return true;
}

} // namespace lockscope
