// SPDX-License-Identifier: GPL-3.0-or-later
#include "jump/jumpdialog.h"

#include "common/style/icons.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/shortening.h"
#include "connections/locklink.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QTreeWidget>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int exactly = 5; // nearness()
constexpr int beginsSo = 4;
constexpr QSize jumpSize { 760, 420 };

/// How near a place is to what is typed: all words stand in it; 0: not at all.
int nearness(const JumpPlace& place, const QString& typed)
{
    if (typed.isEmpty())
        return 1;
    if (place.title.startsWith(typed, Qt::CaseInsensitive))
        return place.title.size() == typed.size() ? exactly : beginsSo;
    if (place.synonym.startsWith(typed, Qt::CaseInsensitive))
        return beginsSo;
    const QStringList words = typed.split(QLatin1Char(' '), Qt::SkipEmptyParts);
    const auto areIn = [&words](const QString& text) {
        return std::ranges::all_of(
            words, [&text](const QString& word) { return text.contains(word, Qt::CaseInsensitive); });
    };
    if (areIn(place.title))
        return place.title.contains(QLatin1Char(' ') + typed, Qt::CaseInsensitive) ? 3 : 2;
    return areIn(place.title + QLatin1Char(' ') + place.detail + QLatin1Char(' ') + place.keys) ? 1 : 0;
}

} // namespace

JumpDialog::JumpDialog(QList<JumpPlace> places, QList<JumpTab> tabs, QWidget* parent)
    : QDialog(parent)
    , m_places(std::move(places))
    , m_tabs(std::move(tabs))
    , m_edit(new QLineEdit(this))
    , m_list(new QTreeWidget(this))
{
    QPixmap nothing(16, 16);
    nothing.fill(Qt::transparent);
    m_noIcon = QIcon(nothing);
    setObjectName(QStringLiteral("jumpDialog"));
    setWindowTitle(tr("Go to"));
    m_edit->setObjectName(QStringLiteral("jumpEdit"));
    m_edit->setPlaceholderText(tr("Type a command, connection or view, or paste a link"));
    m_edit->setAccessibleName(tr("Go to"));
    m_edit->installEventFilter(this);
    m_list->setObjectName(QStringLiteral("jumpList"));
    m_list->setAccessibleName(tr("Results"));
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setHeaderHidden(true);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setColumnCount(3);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(1, QHeaderView::Stretch);
    m_list->header()->setSectionResizeMode(2, QHeaderView::ResizeToContents);
    markShortenedColumns(m_list, { 1 }); // a description or an address

    addParts(new QVBoxLayout(this), { m_edit, { m_list, 1 } });
    resize(jumpSize.boundedTo(parent ? parent->window()->size() : jumpSize));
    connect(m_edit, &QLineEdit::textChanged, this, &JumpDialog::showRows);
    connect(m_edit, &QLineEdit::returnPressed, this, &JumpDialog::go);
    connect(m_list, &QTreeWidget::itemClicked, this, &JumpDialog::go);
    showRows();
}

// The keyboard stays in the line, whatever moves the choice.
bool JumpDialog::eventFilter(QObject* watched, QEvent* event)
{
    if (watched != m_edit || event->type() != QEvent::KeyPress)
        return QDialog::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key != Qt::Key_Up && key != Qt::Key_Down && key != Qt::Key_PageUp && key != Qt::Key_PageDown)
        return QDialog::eventFilter(watched, event);
    const int page = std::max(1, m_list->viewport()->height() / std::max(1, m_list->sizeHintForRow(0)) - 1);
    const int step = key == Qt::Key_PageUp || key == Qt::Key_PageDown ? page : 1;
    const int row = m_list->indexOfTopLevelItem(m_list->currentItem())
        + (key == Qt::Key_Up || key == Qt::Key_PageUp ? -step : step);
    m_list->setCurrentItem(m_list->topLevelItem(std::clamp(row, 0, std::max(0, m_list->topLevelItemCount() - 1))));
    return true;
}

void JumpDialog::showRows()
{
    m_rows.clear();
    m_list->clear();
    const QString typed = m_edit->text().trimmed();
    if (isLockLink(typed)) {
        add({ tr("Open this link"), {}, {}, themedIcon(QStringLiteral("connect")), true,
            [this, typed] { Q_EMIT linkChosen(typed); } });
    } else {
        // Text that does not begin a command's name is more likely part of a key.
        addPlaces(typed, beginsSo, exactly);
        for (const JumpTab& tab : typed.isEmpty() ? QList<JumpTab>() : m_tabs) {
            add({ typed, tr("search the locks of %1").arg(tab.name), {}, themedIcon(QStringLiteral("search")), true,
                [tab, typed] { tab.search(typed); } });
        }
        addPlaces(typed, 1, beginsSo - 1);
    }
    m_list->setCurrentItem(m_list->topLevelItem(0));
}

void JumpDialog::addPlaces(const QString& typed, int fromNearness, int toNearness)
{
    std::vector<std::pair<int, const JumpPlace*>> near;
    for (const JumpPlace& place : m_places) {
        if (const int how = nearness(place, typed); how >= fromNearness && how <= toNearness)
            near.emplace_back(how, &place);
    }
    std::ranges::stable_sort(near, [](const auto& one, const auto& other) { return one.first > other.first; });
    for (const auto& [how, place] : near)
        add(*place);
}

void JumpDialog::add(JumpPlace row)
{
    auto* item = new QTreeWidgetItem(m_list, { row.title, row.detail, row.keys });
    item->setIcon(0, row.icon.isNull() ? m_noIcon : row.icon);
    item->setToolTip(0, plainTip(row.title));
    item->setToolTip(1, plainTip(row.detail));
    for (const int column : { 1, 2 })
        item->setForeground(column, currentColors().muted);
    if (!row.isEnabled)
        item->setForeground(0, currentColors().muted);
    m_rows.push_back(std::move(row));
}

void JumpDialog::go()
{
    const int row = m_list->indexOfTopLevelItem(m_list->currentItem());
    if (row < 0 || !m_rows[size_t(row)].isEnabled)
        return;
    const std::function<void()> go = m_rows[size_t(row)].go;
    accept();
    go();
}

} // namespace lockscope
