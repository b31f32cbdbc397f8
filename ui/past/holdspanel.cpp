// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/holdspanel.h"

#include "base/async/singleshot.h"
#include "base/durationtext.h"
#include "common/clipboard.h"
#include "common/lockactionbar.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/listkeys.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/savedialog.h"
#include "common/widgets/shortening.h"
#include "common/widgets/taborder.h"
#include "common/widgets/viewsetup.h"
#include "past/pasttext.h"
#include "recording/recordedcoverage.h"
#include "recording/recordingcut.h"

#include <QComboBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTableView>
#include <QTimer>

namespace lockscope {

namespace {

constexpr std::chrono::milliseconds typingRest { 300 };
// Column widths, in digits.
constexpr int narrowestHistoryName = 14;
constexpr int historyFigureWidth = 7;
constexpr int historyPrintWidth = 11;
constexpr int historyDurationWidth = 16;
constexpr int narrowestHoldTexts = 36; // Key, Holder and Ended together
constexpr int comfortableHoldTexts = 60;

struct CutJob {
    QString from;
    QString to;
    CutOptions options;
    Status written;
};

void cutPart(CutJob& job)
{
    Result<Recording> recording = Recording::open(job.from);
    job.written = recording ? cutRecording(*recording, job.options, job.to) : Status(fail(recording.error()));
}

} // namespace

HoldsPanel::HoldsPanel(const QString& auditFile, QWidget* parent)
    : QWidget(parent)
    , m_reader(new HistoryReader(auditFile, this))
    , m_model(new HistoryModel(this))
    , m_message(new MessageStrip(this))
    , m_view(new QTableView(this))
    , m_actions(new LockActionBar(this))
    , m_empty(new QLabel(m_view->viewport()))
    , m_coverage(new QLabel(this))
    , m_holder(new QLineEdit(this))
    , m_form(new QComboBox(this))
    , m_typing(new QTimer(this))
{
    m_message->setClosable(true);
    buildView();
    auto* layout = paddedLayout<QVBoxLayout>(this, { 0, controlSpacing, 0, 0 });
    addParts(layout, { buildControls(), m_message, { m_view, 1 } });
    auto* bottom = addParts(new QHBoxLayout, { { m_actions, 0, Qt::AlignTop }, { m_coverage, 1 } });
    layout->addLayout(bottom);
    orderTabs(layout);
    setUpSingleShot(*m_typing, typingRest, this, &HoldsPanel::refresh);
    connect(m_reader, &HistoryReader::arrived, this, &HoldsPanel::showHistory);
    connect(m_reader, &HistoryReader::failed, this, [this](const Error& error) {
        m_error = error;
        m_isRead = true;
        m_model->setHistory(nullptr);
    });
    connect(m_model, &HistoryModel::arranged, this, &HoldsPanel::showState);
    showSubject();
    showState();
}

QLayout* HoldsPanel::buildControls()
{
    m_holder->setPlaceholderText(tr("Holder: a token, a host or #fingerprint"));
    m_holder->setAccessibleName(tr("Holder"));
    m_holder->setToolTip(
        tr("Tokens are recorded as fingerprints (prefixed with #). To find a holder, paste its full token."));
    addClearButton(m_holder);
    connect(m_holder, &QLineEdit::textChanged, m_typing, qOverload<>(&QTimer::start));
    m_form->setAccessibleName(tr("Layout"));
    m_form->addItems({ tr("Individual holds"), tr("Totals by lock"), tr("Totals by prefix"), tr("Totals by holder") });
    connect(m_form, &QComboBox::currentIndexChanged, this,
        [this](int index) { m_model->setForm(HistoryModel::Form(index)); });
    auto* read = new QPushButton(tr("&Reload"), this);
    connect(read, &QPushButton::clicked, this, &HoldsPanel::reload);
    return addParts(new QHBoxLayout, { { m_holder, 1 }, m_form, read });
}

void HoldsPanel::buildView()
{
    m_view->setModel(m_model);
    m_view->setAccessibleName(tr("Holds"));
    setUpTable(m_view);
    m_view->setSelectionMode(QAbstractItemView::SingleSelection);
    m_view->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    QHeaderView* header = m_view->horizontalHeader();
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header->setSortIndicator(0, Qt::DescendingOrder);
    m_view->setSortingEnabled(true);
    connect(m_view, &QAbstractItemView::activated, this, [this](const QModelIndex& index) {
        const HeldInterval* held = m_model->holdAt(index.row());
        if (!held)
            return;
        const RecordedName& lock = m_model->history()->locks[held->lock];
        const qint64 within = std::min<qint64>(settlingMs, (held->untilMs - held->fromMs) / 2);
        Q_EMIT momentWanted(held->fromMs + within, LockName { lock.key, lock.database });
    });
    connect(m_model, &QAbstractItemModel::modelReset, this, &HoldsPanel::layOutColumns);
    // The viewport also narrows when its scroll bar appears.
    connect(header, &QHeaderView::geometriesChanged, this, &HoldsPanel::fitColumns, Qt::QueuedConnection);
    new ListKeys(this, m_view, [this] {
        if (const HeldInterval* held = m_model->holdAt(m_view->currentIndex().row()))
            copyBytes(m_model->history()->locks[held->lock].key);
    });
    m_actions->takeKeysOf(m_view);
    connect(m_view->selectionModel(), &QItemSelectionModel::currentChanged, this, &HoldsPanel::showSubject);
    connect(m_model, &QAbstractItemModel::modelReset, this, &HoldsPanel::showSubject);
    m_coverage->setObjectName(QStringLiteral("historyCoverage"));
    makeNote(m_coverage);
    makePlaceholder(m_empty);
    (new QVBoxLayout(m_view->viewport()))->addWidget(m_empty);
}

void HoldsPanel::showSubject()
{
    LockSubject subject;
    if (const HeldInterval* held = m_model->holdAt(m_view->currentIndex().row())) {
        const RecordedName& lock = m_model->history()->locks[held->lock];
        subject.locks.append({ .key = lock.key, .database = lock.database, .recordedToken = held->holder });
        subject.atMs = held->fromMs;
        Q_EMIT holdSelected(held->fromMs);
        if (held->ended != HoldEnd::StillHeld)
            subject.mostReleased = 0; // any holder now is another one
    }
    m_actions->setSubject(subject);
    m_actions->setHidden(m_isOpened || subject.isEmpty()); // a file has no live locks
}

void HoldsPanel::layOutColumns()
{
    QHeaderView* header = m_view->horizontalHeader();
    const LockHistory* history = m_model->history();
    qint64 oldestMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    if (history && !history->intervals.empty())
        oldestMs = std::ranges::min(history->intervals, {}, &HeldInterval::fromMs).fromMs;
    // Only a time before today has a date.
    const int timeWidth
        = m_view->fontMetrics().horizontalAdvance(HistoryModel::tr("before %1").arg(wallTimeText(oldestMs)) + u"00");
    const bool hasFigures = history && std::ranges::any_of(history->intervals, [](const HeldInterval& held) {
        return held.renewals > 0 || held.waitersMax >= 0;
    });
    if (std::exchange(m_hasFigures, hasFigures) != hasFigures)
        m_fittedWidth = 0;
    const bool isSameForm = std::exchange(m_laidOutForm, m_model->form()) == m_model->form();
    if (std::exchange(m_timeWidth, timeWidth) != timeWidth || !isSameForm)
        m_fittedWidth = 0;
    fitColumns();
    if (isSameForm)
        return;
    const bool isHolds = m_model->form() == HistoryModel::Form::Holds;
    const QSignalBlocker blocker(header);
    header->setSortIndicator(isHolds ? int(HistoryModel::From) : int(HistoryModel::InAll), Qt::DescendingOrder);
}

// The text columns share the spare width. In a narrow page, Renewals and Waiters scroll out of view or are hidden.
void HoldsPanel::fitColumns()
{
    const int width = m_view->viewport()->width();
    if (std::exchange(m_fittedWidth, width) == width)
        return; // keeps the widths that the user has dragged
    QHeaderView* header = m_view->horizontalHeader();
    const int digit = m_view->fontMetrics().horizontalAdvance(u'0');
    const auto fit = [header](int column, int least) {
        header->resizeSection(column, std::max(least, header->sectionSizeHint(column)));
        return header->sectionSize(column);
    };
    const bool isHolds = m_laidOutForm == HistoryModel::Form::Holds;
    markShortenedColumns(m_view,
        isHolds ? QList<int> { HistoryModel::Key, HistoryModel::Holder, HistoryModel::Token, HistoryModel::Events }
                : QList<int> { HistoryModel::Name });
    const bool showsToken = width >= digit * ((m_query.key ? 90 : 115) + (m_model->hasEvents() ? 40 : 0));
    header->setSectionHidden(HistoryModel::Key, isHolds && m_query.key);
    header->setSectionHidden(HistoryModel::Token, isHolds && !showsToken);
    header->setSectionHidden(HistoryModel::Renewals, isHolds && !m_hasFigures);
    header->setSectionHidden(HistoryModel::Waiters, isHolds && !m_hasFigures);
    header->setSectionHidden(HistoryModel::Events, !m_model->hasEvents());

    int spare = width;
    if (!isHolds) {
        for (int column = HistoryModel::Holds; column < HistoryModel::sumColumnCount; ++column) {
            const bool isDuration = column == HistoryModel::InAll || column == HistoryModel::Longest;
            // The header's own size hint is too generous for eight columns in a narrow page.
            const int label = header->fontMetrics().horizontalAdvance(
                m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
            header->resizeSection(
                column, std::max(label + 2 * digit, digit * (isDuration ? historyDurationWidth : historyFigureWidth)));
            spare -= header->sectionSize(column);
        }
        fit(HistoryModel::Name, std::max(spare, digit * narrowestHistoryName));
        return;
    }
    spare -= fit(HistoryModel::From, m_timeWidth) + fit(HistoryModel::HeldFor, digit * historyDurationWidth);
    spare -= fit(HistoryModel::Token, digit * historyPrintWidth);
    const int figures = fit(HistoryModel::Renewals, digit * historyFigureWidth)
        + fit(HistoryModel::Waiters, digit * historyFigureWidth);
    const int texts = (m_query.key ? narrowestHoldTexts : comfortableHoldTexts) + (m_model->hasEvents() ? 40 : 0);
    if (spare - figures >= digit * texts) {
        spare -= figures;
    } else if (m_model->hasEvents()) { // the figures would push the events out of view
        header->hideSection(HistoryModel::Renewals);
        header->hideSection(HistoryModel::Waiters);
    }
    spare -= fit(HistoryModel::Events, std::min(spare / 2, spare - digit * narrowestHoldTexts));
    spare = std::max(spare, digit * narrowestHoldTexts);
    const int keyAndHolder
        = fit(HistoryModel::Key, spare * 37 / 100) + fit(HistoryModel::Holder, spare * (m_query.key ? 45 : 37) / 100);
    fit(HistoryModel::Ended, spare - keyAndHolder);
}

void HoldsPanel::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    fitColumns();
}

void HoldsPanel::setFile(const QString& file, bool isOpened)
{
    m_isOpened = isOpened;
    m_reader->setFile(file);
    m_followed.reset(); // the page reads the new file, and a second read would slow it down
    setQuery(m_query);
}

void HoldsPanel::setQuery(const HistoryQuery& query)
{
    m_query = query;
    m_fittedWidth = 0;
    m_isRead = false;
    m_reader->setFile(m_reader->file());
    m_model->setHistory(nullptr);
    refresh();
}

void HoldsPanel::follow(const SharedHistory& history)
{
    m_followed = history;
    const bool isInUse = m_period.isSet() || m_view->currentIndex().isValid()
        || m_view->verticalScrollBar()->value() > 0 || m_view->underMouse();
    if (m_holder->text().isEmpty() && (!m_isRead || !isInUse))
        refresh();
}

void HoldsPanel::selectPeriod(const SelectedPeriod& period)
{
    const bool wasSet = std::exchange(m_period, period).isSet();
    if (wasSet != period.isSet() && m_model->form() == HistoryModel::Form::Holds)
        m_view->sortByColumn(period.isSet() ? HistoryModel::HeldFor : HistoryModel::From, Qt::DescendingOrder);
    m_view->scrollToTop();
    refresh();
}

void HoldsPanel::refresh()
{
    if (!isVisible())
        return;
    if (!m_holder->text().isEmpty())
        return reload();

    m_reader->setFile(m_reader->file()); // drops the result for a holder
    if (m_followed)
        showHistory(m_followed);
}

void HoldsPanel::showHistory(const SharedHistory& history)
{
    m_error.reset();
    m_isRead = true;
    m_model->setHistory(history, m_period);
}

void HoldsPanel::setEvents(const HoldEvents& events)
{
    if (m_model->hasEvents() == events.isEmpty())
        m_fittedWidth = 0;
    m_model->setEvents(events);
    fitColumns();
    m_view->viewport()->update();
}

void HoldsPanel::setHolder(const QString& holder) { m_holder->setText(holder); }

HistoryQuery HoldsPanel::query() const
{
    HistoryQuery query = m_query;
    query.holder = m_holder->text().trimmed();
    if (m_period.isSet()) {
        query.sinceMs = m_period.fromMs;
        query.untilMs = m_period.untilMs;
        query.lastMs = 0;
    }
    return query;
}

void HoldsPanel::reload()
{
    if (m_reader->hasSource())
        m_reader->read(query());
    showState();
}

void HoldsPanel::showState()
{
    const bool isEmpty = m_model->rowCount() == 0;
    const LockHistory* history = m_model->history();
    const bool isFiltered = !m_holder->text().isEmpty() || !m_query.isEverything();
    m_empty->setVisible(isEmpty);
    if (!m_reader->hasSource())
        m_empty->setText(tr("Connect to a server or open a recording to see its history."));
    else if (!m_isRead)
        m_empty->setText(tr("Reading…"));
    else if (m_error || !history || history->firstMs == 0)
        m_empty->setText(tr("Nothing was recorded at that time. Lockscope records only while this window is open. For "
                            "continuous recording, use lockscope-cli record."));
    else if (!limitsOf(*history).isComplete() || std::ranges::any_of(history->gaps, &RecordedGap::sinceMs))
        m_empty->setText(tr("No matching lock activity was recorded, but the recording is incomplete (see below)."));
    else if (isFiltered || !limitTexts(*history).isEmpty())
        m_empty->setText(tr("No matching lock activity was recorded. Try a longer period or a different filter."));
    else
        m_empty->setText(tr("The recording shows no held locks at that time."));
    m_coverage->setText(history ? coverageSentences(*history, m_query.sinceMs) : QString());
    m_coverage->setVisible(!m_coverage->text().isEmpty());
}

void HoldsPanel::chooseFile(bool hidesNames)
{
    const SaveRequest request { tr("Export part of the recording"), tr("Lockscope recordings (*.lockrec)"),
        QStringLiteral("lockrec"), {}, { m_reader->file() } };
    openSaveDialog(this, request, [this, hidesNames](const QString& file) { saveTo(file, hidesNames); });
}

void HoldsPanel::saveTo(const QString& file, bool hidesNames)
{
    runInPool<CutJob>(
        this, { m_reader->file(), file, { query(), hidesNames }, {} }, cutPart, [this](const CutJob& job) {
            if (job.written)
                m_message->showMessage(
                    Tone::Positive, tr("Exported. You can open the file in Lockscope on any machine."), job.to);
            else
                m_message->showError(job.written.error());
        });
}

void HoldsPanel::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    fitColumns();
    refresh();
}

} // namespace lockscope
