// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemlist.h"

#include "common/presentation.h"
#include "problems/answerpaint.h"

#include <QDateTime>
#include <QHash>
#include <QMouseEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QStyledItemDelegate>

namespace lockscope {

namespace {

class ProblemLineDelegate final : public QStyledItemDelegate {
public:
    explicit ProblemLineDelegate(ProblemList* list)
        : QStyledItemDelegate(list)
        , m_list(*list)
    {
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const ProblemLine& line = *m_list.line(index.row());
        painter->save();
        paintAnswerGround(*painter, option.rect, line.tone());

        QRect text = option.rect.adjusted(answerTextLeft, 0, -answerMargin, 0);
        for (const bool isShow : { true, false }) {
            const QRect button = m_list.buttonRect(index.row(), isShow);
            if (button.isEmpty())
                continue;
            paintButton(*painter, button, isShow ? ProblemList::tr("Show") : line.cells().buttonText);
            text.setRight(button.left() - answerGap);
        }
        paintText(*painter, text, line);

        if (m_list.hasFocus() && m_list.currentItem() == &line) {
            painter->setPen(currentColors().link);
            painter->drawRect(option.rect.adjusted(0, 0, -1, -1));
        }
        painter->restore();
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& /*index*/) const override
    {
        return { 0, answerHeight(option.fontMetrics) };
    }

private:
    void paintButton(QPainter& painter, const QRect& rect, const QString& text) const
    {
        QStyleOptionButton button;
        button.initFrom(&m_list);
        button.state = QStyle::State_Enabled | QStyle::State_Raised;
        button.rect = rect;
        button.text = text;
        m_list.style()->drawControl(QStyle::CE_PushButton, &button, &painter);
    }

    void paintText(QPainter& painter, QRect rect, const ProblemLine& line) const
    {
        constexpr int flags = int(Qt::AlignVCenter) | Qt::TextSingleLine;
        QFont bold = m_list.font();
        bold.setBold(true);
        painter.setFont(bold);
        painter.setPen(answerTitleColor(line.tone()));
        painter.drawText(rect, flags, line.cells().verdict);

        rect.setLeft(rect.left() + painter.fontMetrics().horizontalAdvance(line.cells().verdict) + answerGap);
        painter.setFont(m_list.font());
        painter.setPen(currentColors().text);
        painter.drawText(
            rect, flags, painter.fontMetrics().elidedText(line.cells().sentence, Qt::ElideRight, rect.width()));
    }

    const ProblemList& m_list;
};

} // namespace

ProblemList::ProblemList(const ProblemReport& report, const LockTrends& trends, QWidget* parent)
    : QListWidget(parent)
    , m_setting { report, trends }
{
    setObjectName(QStringLiteral("problemList"));
    setAccessibleName(tr("Other findings"));
    setItemDelegate(new ProblemLineDelegate(this));
    setFrameShape(NoFrame);
    setUniformItemSizes(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    hide();

    connect(&Presentation::instance(), &Presentation::changed, this, &ProblemList::forgetCells);
    connect(this, &QListWidget::itemSelectionChanged, this, [this] {
        if (!m_isArranging && selectedLine())
            Q_EMIT lineChosen();
    });
}

void ProblemList::setEntries(const QList<AnswerEntry>& entries)
{
    m_entries = withHintsOpened(entries);
    arrange();
}

void ProblemList::setAimedAt(bool isAimedAt)
{
    m_isAimedAt = isAimedAt;
    arrange();
}

void ProblemList::arrange()
{
    const bool isStill = (m_isAimedAt || isVisible()) && count() > 0 && !m_entries.isEmpty();
    QSet<QByteArray> gone;
    const QList<AnswerEntry> entries = withTimelineLink(isStill ? entriesInPlace(gone) : m_entries);

    if (!entries.isEmpty()) {
        const AnswerRank rank = entries.constFirst().rank;
        m_firstRank = isStill ? std::max(m_firstRank, rank) : rank;
    }
    placeLines(entries, gone);
    Q_EMIT refreshed();
}

/// The entries in the order of the lines, followed by the new ones. `gone` gets those that only keep their place.
QList<AnswerEntry> ProblemList::entriesInPlace(QSet<QByteArray>& gone) const
{
    QList<AnswerEntry> entries;
    QHash<QByteArray, qsizetype> places;
    for (int i = 0; i < std::min<qsizetype>(count(), mostOpenedAnswers); ++i) {
        entries += *line(i);
        places.insert(line(i)->row.id, i);
        gone.insert(line(i)->row.id);
    }

    for (const AnswerEntry& entry : m_entries) {
        if (gone.remove(entry.row.id)) {
            entries[places.value(entry.row.id)] = entry;
        } else {
            places.insert(entry.row.id, entries.size());
            entries += entry;
        }
    }

    // Good news must never stand above a finding, and a lost server must not outlast its return.
    const AnswerEntry& worst = m_entries.constFirst();
    if (worst.rank > m_firstRank || m_firstRank == AnswerRank::Unknown)
        entries.swapItemsAt(0, places.value(worst.row.id));

    // A closed list has no place to keep.
    if (!isVisible()) {
        const auto isGone = [&gone](const AnswerEntry& entry) { return gone.contains(entry.row.id); };
        const AnswerEntry first = entries.takeFirst();
        entries.removeIf(isGone);
        entries.prepend(first);
    }
    return entries;
}

void ProblemList::placeLines(const QList<AnswerEntry>& entries, const QSet<QByteArray>& gone)
{
    const QScopedValueRollback arranging(m_isArranging, true);
    const bool wasSelected = currentItem() && currentItem()->isSelected();
    const QByteArray currentId = currentItem() ? line(currentRow())->row.id : QByteArray();
    const auto current = std::ranges::find(entries, currentId, [](const AnswerEntry& entry) { return entry.row.id; });
    const int row = current == entries.end() ? -1 : int(current - entries.begin());
    // Qt would select a neighbor, which is about other locks.
    if (row != currentRow())
        selectionModel()->clear();

    // An entry keeps its time when it moves to another line.
    QHash<QByteArray, qint64> goneAtMs;
    for (int i = 0; i < count(); ++i) {
        if (const ProblemLine& old = *line(i); gone.contains(old.row.id))
            goneAtMs.insert(old.row.id, old.isOutdated ? old.goneAtMs() : QDateTime::currentMSecsSinceEpoch());
    }

    while (count() > entries.size())
        delete takeItem(count() - 1);
    while (count() < entries.size())
        addItem(new ProblemLine(m_setting));
    for (int i = 0; i < count(); ++i)
        line(i)->setEntry(entries.at(i), goneAtMs.value(entries.at(i).row.id));
    if (row != currentRow())
        setCurrentRow(row, wasSelected ? QItemSelectionModel::ClearAndSelect : QItemSelectionModel::NoUpdate);

    if (count() > 0 && !isRowHidden(0))
        setRowHidden(0, true);
    if (isVisible())
        executeDelayedItemsLayout(); // until then, Qt paints no line at all after one was added or removed
    viewport()->update();
}

void ProblemList::setCircumstances(const CommandTarget& target, bool canTrace, bool isConfirmed)
{
    const bool hasChanged = target.isTraceRefused != m_setting.target.isTraceRefused || canTrace != m_setting.canTrace
        || isConfirmed != m_setting.isConfirmed
        || target.recentDiagnoses.size() != m_setting.target.recentDiagnoses.size();
    m_setting.target = target;
    m_setting.canTrace = canTrace;
    m_setting.isConfirmed = isConfirmed;
    if (hasChanged)
        forgetCells();
}

void ProblemList::forgetCells()
{
    for (int i = 0; i < count(); ++i)
        line(i)->forgetCells();
    viewport()->update();
    Q_EMIT refreshed();
}

ProblemLine* ProblemList::selectedLine() const
{
    // selectedItems() omits the first line, which is hidden here.
    ProblemLine* current = line(currentRow());
    const bool isSelected = current && selectionModel()->isSelected(currentIndex());
    return isSelected && !current->isNote() && !current->isOutdated ? current : nullptr;
}

int ProblemList::otherCount() const
{
    return int(count() > mostOpenedAnswers ? std::max(m_entries.size(), mostOpenedAnswers) : count()) - 1;
}

QSize ProblemList::sizeHint() const { return { 0, std::max(count() - 1, 0) * answerHeight(fontMetrics()) }; }

QRect ProblemList::buttonRect(int index, bool isShow) const
{
    constexpr int padding = 13;
    const ProblemLine* at = line(index);
    if (!at || !at->canShow() || (!isShow && at->cells().button == ProblemButton::None))
        return {};

    const auto widthOf = [this](const QString& text) { return fontMetrics().horizontalAdvance(text) + 2 * padding; };
    QRect rect = visualItemRect(at).adjusted(0, 5, -answerMargin, -6);
    if (!isShow)
        rect.setRight(rect.right() - widthOf(tr("Show")) - answerGap);
    rect.setLeft(rect.right() + 1 - widthOf(isShow ? tr("Show") : at->cells().buttonText));
    return rect;
}

void ProblemList::choose(int index)
{
    clearSelection(); // so that the selected line shows its locks again
    setCurrentRow(index, QItemSelectionModel::ClearAndSelect);
}

void ProblemList::showLine(int index)
{
    if (!line(index) || !line(index)->canShow())
        return;

    // Closing the list rearranges its lines.
    const AnswerEntry entry = *line(index);
    const LockSubject subject = line(index)->subject();
    choose(index);
    Q_EMIT finished();

    if (entry.note.target == AnswerNote::Target::Group)
        sendLockRequest(*this, LockRequest::Action::History, subject);
    else if (entry.note.target == AnswerNote::Target::Server)
        sendLockRequest(*this, LockRequest::Action::CheckServer, {});
    else if (entry.note.target == AnswerNote::Target::Hint)
        Q_EMIT hintRequested(entry.row.id);
    else if (entry.note.target == AnswerNote::Target::Timeline)
        Q_EMIT timelineRequested();
}

void ProblemList::openHistory(int index)
{
    if (!line(index) || line(index)->isNote())
        return showLine(index);

    const LockSubject subject = line(index)->subject();
    Q_EMIT finished();
    sendLockRequest(*this, LockRequest::Action::History, subject);
}

void ProblemList::pressButton(int index)
{
    const ProblemButton button = line(index)->cells().button;
    if (button == ProblemButton::History)
        return openHistory(index);

    const LockSubject subject = line(index)->subject();
    Q_EMIT finished();
    if (button == ProblemButton::TestLock)
        sendLockRequest(*this, LockRequest::Action::Test, subject);
    else
        Q_EMIT diagnoseRequested();
}

void ProblemList::requestMenu(int index, const QPoint& globalPosition)
{
    choose(index);
    if (selectedLine())
        Q_EMIT menuRequested(globalPosition);
}

bool ProblemList::event(QEvent* event)
{
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape) {
        event->accept();
        return true;
    }
    if (event->type() == QEvent::HideToParent)
        QMetaObject::invokeMethod(this, &ProblemList::arrange, Qt::QueuedConnection);
    return QListWidget::event(event);
}

void ProblemList::focusOutEvent(QFocusEvent* event)
{
    QListWidget::focusOutEvent(event);
    if (event->reason() != Qt::PopupFocusReason && event->reason() != Qt::ActiveWindowFocusReason)
        hide();
}

void ProblemList::mousePressEvent(QMouseEvent* event)
{
    const ProblemLine* at = line(indexAt(event->position().toPoint()).row());
    m_pressedId = at && event->button() == Qt::LeftButton ? at->row.id : QByteArray();
}

// Dragging would select the locks of each line that the pointer passes.
void ProblemList::mouseMoveEvent(QMouseEvent* /*event*/) { }

void ProblemList::mouseReleaseEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    const int index = indexAt(point).row();
    if (index < 0 || line(index)->row.id != std::exchange(m_pressedId, {}))
        return;

    if (buttonRect(index, false).contains(point))
        pressButton(index);
    else
        showLine(index);
}

void ProblemList::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (key == Qt::Key_F10 && event->modifiers() == Qt::ShiftModifier) {
        requestMenu(currentRow(), viewport()->mapToGlobal(visualRect(currentIndex()).bottomLeft()));
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        openHistory(currentRow());
    } else if (key == Qt::Key_Space) {
        showLine(currentRow());
    } else if (key == Qt::Key_Escape) {
        Q_EMIT finished();
    } else if (key == Qt::Key_Up && currentRow() <= 1) {
        choose(0);
        Q_EMIT finished();
    } else {
        QListWidget::keyPressEvent(event);
    }
}

void ProblemList::contextMenuEvent(QContextMenuEvent* event)
{
    const bool isByMouse = event->reason() == QContextMenuEvent::Mouse;
    requestMenu(isByMouse ? indexAt(event->pos()).row() : currentRow(), event->globalPos());
}

} // namespace lockscope
