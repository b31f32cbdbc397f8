// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/lockdetailspanel.h"

#include "activity/activitymodel.h"
#include "assessment/assessmenttext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/factsheetview.h"
#include "common/livetext.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/style/icons.h"
#include "common/traceadvice.h"
#include "common/widgets/badge.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/bytesview.h"
#include "common/widgets/labels.h"
#include "common/widgets/viewsetup.h"
#include "lockdetails/holdertext.h"
#include "lockdetails/lockfacts.h"
#include "lockdetails/locksummary.h"
#include "lockdetails/rhythmstrip.h"
#include "locks/status/listentext.h"
#include "locks/verdict.h"
#include "problemlines/decisionfacts.h"

#include <QAbstractTextDocumentLayout>
#include <QAction>
#include <QCoreApplication>
#include <QHeaderView>
#include <QLabel>
#include <QMenu>
#include <QScrollArea>
#include <QStackedWidget>
#include <QTableView>
#include <QTextDocument>
#include <QTimer>
#include <QToolButton>

namespace lockscope {

namespace {

// Walking through the table with the arrow keys must not ask the server at every row.
constexpr std::chrono::milliseconds lookDelay { 180 };
constexpr std::chrono::milliseconds tickTime { 250 };
constexpr int historyLines = 9;

QToolButton* makeButton(QAction* action, Qt::ToolButtonStyle style, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setDefaultAction(action);
    button->setToolButtonStyle(style);
    return button;
}

/// Lets a selectable label break a word that is wider than the label, such as a key. Inserted break characters would
/// be copied with the text. QLabel has no such option, and resets the wrap mode of its document with each layout.
void breakLongWordsIn(QLabel& label)
{
    // A label creates its document with its first text.
    const QString text = label.text();
    label.setText(text + u' ');
    label.setText(text);
    auto* document = label.findChild<QTextDocument*>();
    if (!document)
        return;

    QObject::connect(document->documentLayout(), &QAbstractTextDocumentLayout::update, document, [document] {
        QTextOption option = document->defaultTextOption();
        if (option.wrapMode() != QTextOption::WordWrap)
            return;
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        document->setDefaultTextOption(option);
    });
}

} // namespace

LockDetailsPanel::LockDetailsPanel(const Session& session, const Actions& actions, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_history(new ActivityModel(ActivityModel::defaultCapacity, this))
    , m_pages(new QStackedWidget(this))
    , m_state(new Badge(this))
    , m_summary(new LockSummary(this))
    , m_sheet(new FactSheetView(session.trace(), this))
    , m_findingSheet(new FactSheetView(session.trace(), this))
    , m_more(new QToolButton(this))
    , m_reason(textLabel({}, this))
    , m_key(new BytesView(this))
    , m_token(new BytesView(this))
    , m_fingerprint(textLabel({}, this))
    , m_owner(textLabel({}, this))
    , m_holders(textLabel({}, this))
    , m_facts(new LockFacts(session.clock(), this))
    , m_rhythm(new RhythmStrip(session.clock(), this))
    , m_rhythmWords(textLabel({}, this))
    , m_suspicions(textLabel({}, this))
    , m_tick(new QTimer(this))
    , m_lookDelay(new QTimer(this))
{
    m_reason->setAccessibleName(tr("State explanation"));
    m_reason->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_key->setAccessibleName(tr("Key"));
    m_token->setAccessibleName(tr("Holder token"));
    m_token->setMaximumLines(4);
    m_pages->addWidget(buildEmptyPage());
    m_pages->addWidget(buildPage(actions));
    m_pages->addWidget(buildFindingPage());
    flushLayout<QVBoxLayout>(this)->addWidget(m_pages);
    setMinimumWidth(280);
    for (const QList<QLabel*> labels = findChildren<QLabel*>(); QLabel * label : labels) {
        if (label->wordWrap())
            breakLongWordsIn(*label);
    }

    connect(&session, &Session::deploymentChanged, this, [this] {
        m_history->clear();
        showNothing();
    });
    connect(&Presentation::instance(), &Presentation::changed, this, [this] {
        if (m_record)
            showLock(LockRecord(*m_record));
    });
    if (actions.look)
        connect(actions.look, &QAction::triggered, m_sheet, &FactSheetView::read);
    m_lookDelay->setSingleShot(true);
    connect(m_lookDelay, &QTimer::timeout, this, &LockDetailsPanel::look);
    connect(m_tick, &QTimer::timeout, this, [this] {
        if (m_record && isVisible())
            refresh();
    });
    m_tick->start(tickTime);
}

QWidget* LockDetailsPanel::buildEmptyPage()
{
    auto* text = new QLabel(tr("Select a lock to see its holder, age and recent events."), m_pages);
    makePlaceholder(text);
    text->setMargin(24);
    text->setMinimumWidth(1);
    return text;
}

QWidget* LockDetailsPanel::buildFindingPage()
{
    auto* area = new QScrollArea;
    setUpScrolling(area, tr("Details of the selected problem"));
    area->setWidget(new QWidget);
    m_finding = textLabel({}, area->widget());
    addParts(paddedLayout<QVBoxLayout>(area->widget(), { 10, 8, 10, 8 }), { m_finding, m_findingSheet, boxStretch(1) });
    return area;
}

QWidget* LockDetailsPanel::buildPage(const Actions& actions)
{
    auto* content = new QWidget;
    m_database = mutedLabel({}, content);
    auto* top = addParts(new QHBoxLayout, { m_state, boxStretch() });
    auto* copy = new QToolButton(content);
    copy->setText(tr("Copy as"));
    copy->setIcon(themedIcon(QStringLiteral("copy")));
    copy->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    copy->setPopupMode(QToolButton::InstantPopup);
    copy->setMenu(actions.copyMenu);
    addParts(top, { makeButton(actions.look, Qt::ToolButtonIconOnly, content), copy });
    m_summary->setSheet(m_sheet);
    m_ownControls = new QWidget(content);
    flushLayout<QVBoxLayout>(m_ownControls);
    m_ownControls->hide();
    addParts(paddedLayout<QVBoxLayout>(content, { 10, 8, 10, 8 }),
        { top, m_key, m_database, buildToken(actions), m_ownControls, m_summary,
            makeButton(actions.history, Qt::ToolButtonTextBesideIcon, content), m_more, buildRest(actions),
            boxStretch() });
    auto* area = new QScrollArea;
    setUpScrolling(area, tr("Details of the selected lock"));
    area->setWidget(content);
    return area;
}

QWidget* LockDetailsPanel::buildRest(const Actions& actions)
{
    QWidget* rest = m_rest = new QWidget;
    m_more->setObjectName(QStringLiteral("moreDetails"));
    setUpFold(m_more, tr("More details"), rest);
    // The summary already has the sheet's lines about the holder and the waiters.
    const auto showSheet = [this](bool isOpen) {
        m_sheet->setDetail(isOpen ? FactDetail::Usual : FactDetail::Brief, { FactPart::Holder, FactPart::Waiters });
    };
    connect(m_more, &QToolButton::toggled, this, showSheet);
    showSheet(m_more->isChecked());
    auto* column = flushLayout<QVBoxLayout>(rest);
    addParts(column,
        { m_reason, buildSuspicions(), buildHolder(), buildRhythm(), headingLabel(tr("Lease"), rest), m_facts });
    auto* value = new QHBoxLayout;
    addParts(value, { makeButton(actions.showValue, Qt::ToolButtonTextBesideIcon, rest), boxStretch() });
    addParts(column, { value, headingLabel(tr("Recent events for this lock"), rest), buildHistory() });
    return rest;
}

QWidget* LockDetailsPanel::buildToken(const Actions& actions)
{
    m_tokenRow = new QWidget;
    addParts(flushLayout<QHBoxLayout>(m_tokenRow, 4),
        { mutedLabel(tr("Token"), m_tokenRow), { m_token, 1 },
            makeButton(actions.showHolder, Qt::ToolButtonIconOnly, m_tokenRow),
            makeButton(actions.copyToken, Qt::ToolButtonIconOnly, m_tokenRow) });
    return m_tokenRow;
}

QWidget* LockDetailsPanel::buildHolder()
{
    auto* box = new QWidget;
    addParts(flushLayout<QVBoxLayout>(box, 4),
        { headingLabel(tr("Token details"), box), m_fingerprint, m_owner, m_holders });
    m_holders->setAccessibleName(tr("All holders"));
    m_fingerprint->setForegroundRole(QPalette::PlaceholderText);
    return box;
}

QWidget* LockDetailsPanel::buildRhythm()
{
    m_rhythmWords->setAccessibleName(tr("Renewal summary"));
    auto* box = new QWidget;
    addParts(flushLayout<QVBoxLayout>(box, 4), { headingLabel(tr("Renewal interval"), box), m_rhythm, m_rhythmWords });
    return box;
}

// Only there while something speaks against the lock.
QWidget* LockDetailsPanel::buildSuspicions()
{
    m_suspicionBox = new QWidget;
    m_suspicions->setAccessibleName(tr("Evidence that the lock may be stuck"));
    addParts(
        flushLayout<QVBoxLayout>(m_suspicionBox, 4), { headingLabel(tr("Evidence"), m_suspicionBox), m_suspicions });
    return m_suspicionBox;
}

QWidget* LockDetailsPanel::buildHistory()
{
    auto* view = new QTableView;
    view->setModel(m_history);
    view->setAccessibleName(tr("Recent events for this lock"));
    view->setSelectionMode(QAbstractItemView::NoSelection);
    view->setFocusPolicy(Qt::TabFocus);
    view->setTabKeyNavigation(false);
    view->setShowGrid(false);
    view->setWordWrap(false);
    view->horizontalHeader()->hide();
    view->verticalHeader()->hide();
    const int line = view->fontMetrics().height() + 6;
    view->verticalHeader()->setDefaultSectionSize(line);
    view->horizontalHeader()->resizeSection(
        int(ActivityColumn::Time), QFontMetrics(fixedFont()).horizontalAdvance(QStringLiteral("00:00:00.00000")));
    view->horizontalHeader()->setSectionResizeMode(int(ActivityColumn::Event), QHeaderView::Stretch);
    view->setFixedHeight(line * historyLines);
    view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_noHistory = textLabel({}, this);
    m_noHistory->setForegroundRole(QPalette::PlaceholderText);
    m_noHistory->setText(tr("No events since Lockscope started watching."));
    auto* box = new QWidget;
    addParts(flushLayout<QVBoxLayout>(box), { m_noHistory, view });
    const auto update = [this, view] {
        const bool empty = m_history->rowCount() == 0;
        view->setHidden(empty);
        m_noHistory->setVisible(empty);
    };
    connect(m_history, &QAbstractItemModel::rowsInserted, view, update);
    connect(m_history, &QAbstractItemModel::rowsRemoved, view, update);
    connect(m_history, &QAbstractItemModel::modelReset, view, update);
    update();
    return box;
}

void LockDetailsPanel::appendEvents(const EventBatch& events) { m_history->append(events); }

void LockDetailsPanel::showEventsUntil(qint64 ms) { m_history->setUntil(ms); }

void LockDetailsPanel::showLock(const LockRecord& record)
{
    if (!m_record || m_record->id != record.id)
        forgetSelections();
    m_record = record;
    m_isRecorded = m_session.past().has_value();
    m_gone = false;
    m_history->setFilter(ActivityFilter { record.key, record.database });
    m_facts->showLook(std::nullopt);
    showOwner({});
    m_pages->setCurrentIndex(1);
    refresh();
    m_lookDelay->start(lookDelay);
    Q_EMIT lockChanged();
}

void LockDetailsPanel::updateLock(const LockRecord* record)
{
    if (!m_record)
        return;
    const bool newHolder = record && (record->token != m_record->token || m_gone);
    // What is said is about something else now; it must not stand there as if it were still true.
    if (newHolder || m_gone != !record || (record && record->state != m_record->state))
        forgetSelections();
    m_gone = !record;
    if (record) {
        m_record = *record;
        m_isRecorded = m_session.past().has_value();
    }
    if (newHolder) {
        showOwner({});
        m_lookDelay->start(lookDelay);
    }
    refresh();
    Q_EMIT lockChanged();
}

void LockDetailsPanel::showNothing()
{
    m_record.reset();
    m_sheet->follow({});
    m_lookDelay->stop();
    m_pages->setCurrentIndex(m_hasFinding ? 2 : 0);
    Q_EMIT lockChanged();
}

void LockDetailsPanel::setOwnControls(QWidget* controls) { m_ownControls->layout()->addWidget(controls); }

void LockDetailsPanel::showOwnControls(bool isShown) { m_ownControls->setVisible(isShown); }

void LockDetailsPanel::setFinding(const QString& text)
{
    m_finding->setText(text);
    if (std::exchange(m_hasFinding, !text.isEmpty()) == text.isEmpty() && !m_record)
        showNothing();
}

void LockDetailsPanel::setFindingKey(const FactSubject* subject)
{
    m_findingSheet->follow(subject && !m_session.past() ? std::optional(*subject) : std::nullopt);
}

std::optional<LockRecord> LockDetailsPanel::unlisted() const
{
    return m_record && !m_record->id.isValid() && !m_gone ? m_record : std::nullopt;
}

void LockDetailsPanel::look()
{
    if (!m_session.deployment() || !m_record || m_session.past())
        return;
    const QByteArray key = m_record->key;
    onFinished(m_session.deployment()->inspect({ key, { m_record->database, {} } }), this,
        [this, key](const Result<LockInspection>& inspection) {
            if (m_record && m_record->key == key && !m_session.past())
                showInspection(inspection);
        });
}

void LockDetailsPanel::refresh()
{
    const SteadyTime now = m_session.clock().now();
    const LockRecord lock = presentable(*m_record);
    const LockStanding standing
        = m_gone ? LockStanding { tr("Gone"), QStringLiteral("state-gone"), Tone::Neutral } : lockStanding(lock);
    m_state->setState(standing.tone, standing.icon, standing.word);
    if (m_gone)
        m_summary->showGone(goneText());
    else
        m_summary->show(lock, now,
            m_isRecorded ? QString() : usualHoldText(lock, m_session.trace().problems().diagnosis()),
            adviceTarget(m_session.trace()));
    setLiveText(m_reason, reasonText(now));
    m_key->setBytes(lock.key);
    const WatchStatus& status = m_session.shownStatus();
    m_database->setText(tr("Database %1").arg(lock.database));
    m_database->setVisible(status.databases.size() > 1 || lock.database != status.databases.value(0, status.database));
    m_tokenRow->setVisible(lock.hasToken);
    m_token->setBytes(lock.token);
    // A recorded lock has no meaningful times in the live view, nor has a live one in the past.
    const bool isOfShownTime = m_isRecorded == m_session.past().has_value();
    const bool isHeldNow = !m_gone && !m_isRecorded && isOfShownTime;
    m_sheet->follow(isHeldNow ? std::optional(FactSubject { lock.database, lock.key, *m_record, true }) : std::nullopt);
    m_more->setVisible(isOfShownTime);
    m_rest->setVisible(isOfShownTime && m_more->isChecked());
    if (!isOfShownTime)
        return;
    setLiveText(m_fingerprint, tokenNote());
    const QString holders = holdersText(lock, now);
    m_holders->setHidden(holders.isEmpty());
    setLiveText(m_holders, holders);
    m_facts->show(lock, status, now, m_gone);
    refreshHabits(lock, now);
}

void LockDetailsPanel::refreshHabits(const LockRecord& lock, SteadyTime now)
{
    m_rhythm->parentWidget()->setVisible(lock.hasDeadline() || lock.extras->rhythm);
    m_rhythm->show(lock, m_gone, now);
    // The summary has the time of the last renewal, which a trace may know better than the watch.
    const Assessment verdict = assess(lock, now);
    setLiveText(
        m_rhythmWords, tr("The holder renews the lock about every %1.").arg(durationText(verdict.renewalInterval)));
    m_rhythmWords->setVisible(verdict.renewalInterval.count() > 0);
    QStringList evidence = evidenceTexts(lock, verdict, now);
    if (!lock.hasDeadline()) // the state explanation covers it
        evidence.removeAll(suspicionEvidence(lock, SuspicionKind::NoTtl, now));
    evidence.removeAll(QString());
    m_suspicionBox->setVisible(!m_gone && !evidence.isEmpty());
    setLiveText(m_suspicions, evidence.join(QLatin1Char('\n')));
}

void LockDetailsPanel::forgetSelections()
{
    for (QLabel* label : { m_reason, m_holders, m_rhythmWords, m_suspicions, m_owner, m_fingerprint })
        clearSelection(label);
    m_summary->forgetSelections();
    m_facts->forgetSelections();
}

QString LockDetailsPanel::tokenNote() const
{
    if (m_record->hasToken && Presentation::isOn())
        return {};
    if (m_record->hasToken && m_session.past())
        return tr("This is a fingerprint. Recordings do not store full tokens.");
    if (m_record->hasToken)
        return tr("fingerprint %1").arg(tokenFingerprint(m_record->token));
    return m_record->mode == LockMode::Semaphore
        ? tr("This semaphore stores the number of holders, but not their identities.")
        : tr("The value is too long to be a token and was not read.");
}

void LockDetailsPanel::showOwner(const QList<OwnerHint>& hints)
{
    if (Presentation::isOn()) {
        m_owner->setText(Presentation::word());
        return m_owner->show();
    }
    QStringList lines;
    for (const OwnerHint& hint : hints)
        lines += QStringLiteral("%1: %2  (%3)")
                     .arg(QString::fromLatin1(hint.name), displayText(hint.value.toUtf8()),
                         QCoreApplication::translate("lockscope::Rules", hint.rule));
    // A holder that is known from elsewhere is in the summary.
    if (lines.isEmpty() && m_record && m_record->extras->owner.isEmpty())
        lines += tr("The token does not identify the holder.");
    m_owner->setText(lines.join(QLatin1Char('\n')));
    m_owner->setHidden(lines.isEmpty());
}

void LockDetailsPanel::showInspection(const Result<LockInspection>& inspection)
{
    if (!inspection) {
        m_facts->showLookError(inspection.error());
        return;
    }
    m_facts->showLook(Presentation::isOn() ? std::nullopt : std::optional(*inspection));
    // Hints of another holder than the shown one would lie.
    if (inspection->exists && inspection->token == m_record->token)
        showOwner(inspection->owner);
    refresh();
}

/// Leaves out what the summary and the facts say.
QString LockDetailsPanel::reasonText(SteadyTime now) const
{
    const LockRecord lock = presentable(*m_record);
    const WatchStatus& status = m_session.shownStatus();
    QStringList lines;
    if (!m_gone && lock.state != LockState::Held)
        lines += lockStateReason(lock, status.link, now);
    if (!m_gone && (isLockDoubtful(lock) || isPossible(lock)))
        lines += lockConfidenceText(lock);
    if (const QString detection = listenText(status); !detection.isEmpty())
        lines += tr("Change detection: %1.").arg(detection);
    return lines.join(QLatin1Char('\n'));
}

/// From the newest event back to the end of this hold: what came after that end is the next holder's.
QString LockDetailsPanel::goneText() const
{
    const LockEvent* next = nullptr;
    for (int row = 0; row < m_history->rowCount(); ++row) {
        const LockEvent* event = m_history->eventAt(row);
        if (event->kind == LockEventKind::Gap)
            continue;
        if (!next && !event->forcedBy.isEmpty())
            return tr("The lock was force-released by %1 at %2.")
                .arg(tokenText(event->forcedBy.toUtf8()), wallTimeText(event->atMs));
        if (event->kind == LockEventKind::Released || event->kind == LockEventKind::Expired
            || event->kind == LockEventKind::Evicted || event->kind == LockEventKind::Forgotten)
            return next ? tr("This client no longer holds the lock, which was acquired again at %1. Select the new row "
                             "to see the current holder.")
                              .arg(wallTimeText(next->atMs))
                        : tr("The lock is gone. Last event: %1 at %2.")
                              .arg(lockEventTitle(*event).toLower(), wallTimeText(event->atMs));
        if (event->id == m_record->id)
            break; // how it ended is not told
        next = event;
    }
    return tr("The lock is gone.");
}

} // namespace lockscope
