// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/callat.h"
#include "base/files/savefile.h"
#include "base/text/jsonwriter.h"
#include "base/text/plural.h"
#include "cli/commands/commands.h"
#include "cli/commands/eventfilter.h"
#include "cli/options/commandtarget.h"
#include "cli/session/lowmemorynote.h"
#include "cli/session/pastoptions.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/tui/lockboard.h"
#include "cli/tui/pastplayer.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "locks/changes/lockmirror.h"
#include "locks/status/coverage.h"
#include "locks/status/omissiontext.h"
#include "locks/status/scantext.h"
#include "recording/replay.h"
#include "reports/lockjson.h"
#include "table/filterremarks.h"
#include "table/secretpossible.h"

#include <QSet>
#include <QTimer>

namespace lockscope::cli {

namespace {

constexpr auto snapshotPatience = 1000ms;
/// A first pass finds them faster than a pipe takes them. Some ten megabytes at worst.
constexpr size_t mostEvents = 100'000;

QString consequence(const WatchStatus& status)
{
    if (status.listening == ListenMode::Tracking)
        return Cli::tr("using client tracking: Lockscope infers from the expiry time whether the lock expired, was "
                       "released or was evicted");
    return Cli::tr("polling; briefly held locks may be missed");
}

/// Why changes are not heard by notifications, and what that means; the way out, if there is one.
QString listenNote(const WatchStatus& status)
{
    const QString result = consequence(status);
    if (status.notificationsRefusal && !diagnose(*status.notificationsRefusal).what.isEmpty())
        return errorMessage(*status.notificationsRefusal) + QStringLiteral(": ") + result;
    if (status.listenChoice == ListenChoice::Tracking && status.listening == ListenMode::Polling)
        return Cli::tr("client tracking was refused: %1").arg(result);
    if (status.listenChoice == ListenChoice::Tracking || status.listenChoice == ListenChoice::Poll)
        return result;
    // All that is needed is published, and yet nothing is heard.
    const bool isDenied = !status.notifyFlags.isEmpty() && status.missingNotifyFlags.isEmpty();
    if (status.notifications == NotificationSetting::Forbidden && isDenied)
        return Cli::tr("the server sends keyspace events, but this user is not permitted to subscribe to them: %1")
            .arg(result);
    // A readable setting lists what is missing. Without CONFIG GET both lists are empty.
    if (status.notifications == NotificationSetting::Forbidden && status.missingNotifyFlags.isEmpty())
        return status.notificationsRefusal
            ? Cli::tr("this user is not permitted to subscribe to keyspace events: %1").arg(result)
            : Cli::tr("cannot check whether keyspace events are enabled, because CONFIG GET is not available. "
                      "Lockscope will use events if any arrive. For now: %1")
                  .arg(result);
    if (status.notifications == NotificationSetting::Forbidden)
        return Cli::tr("the server sends no keyspace events, and this user is not permitted to enable them: %1")
            .arg(result);
    if (status.readOnly)
        return Cli::tr("the server sends no keyspace events, and --read-only prevents Lockscope from enabling them: %1")
            .arg(result);
    return Cli::tr("the server sends no keyspace events: %1 (use --enable-notifications to enable them)").arg(result);
}

QByteArray announcementEventToJson(const Announcement& announcement)
{
    return jsonObject([&](JsonWriter& json) {
        json.timeField("at", announcement.receivedMs);
        json.field("event", QLatin1StringView("announced"));
        json.name("announcement");
        writeAnnouncement(json, announcement);
    });
}

/// A table that is drawn, not events that are written.
bool isOnScreen(const Session& session)
{
    return session.streams().outIsTerminal && !session.invocation().json && Terminal::isPossible();
}

void followTerminal(Session& session, LockBoard& board)
{
    QObject::connect(&session.signalWatcher(), &SignalWatcher::terminalResized, &board, &LockBoard::fitSize);
    QObject::connect(&session.signalWatcher(), &SignalWatcher::stopRequested, &board, &LockBoard::stopProcess);
}

/// What was sent has an outcome, and the operator must see it, after the screen has gone, too.
void closeBoard(Session& session, std::unique_ptr<LockBoard> board)
{
    if (board->isSending()) {
        QEventLoop loop;
        QObject::connect(board.get(), &LockBoard::changed, &loop, [&] {
            if (!board->isSending())
                loop.quit();
        });
        loop.exec();
    }
    const QByteArray results = board->results();
    board.reset();
    if (!results.isEmpty())
        session.write(results);
}

/// What a watch is told besides the servers.
struct WatchWishes {
    TableChoice choice;
    std::optional<Milliseconds> duration;
    QString snapshotFile; ///< gets the live locks at the end; empty: none
    QString recording; ///< to be told again, instead of a server; empty: none
    double speed = 1; ///< of that, against the time in which it happened
    std::optional<qint64> sinceMs; ///< where in it to begin
    bool printsActions = false; ///< announcements are events; off by default, because these events have no `key`
};

/// One `watch`, from the first delta to the last.
class Watch final : public QObject {
public:
    Watch(Session& session, const WatchWishes& wishes);
    [[nodiscard]] Result<int> run();

private:
    void followFamilies();
    void openBoard();
    void pull();
    void look(const WatchStatus& status);
    void lookAtSilence(const WatchStatus& status);
    void lookAtScan(const WatchStatus& status);
    [[nodiscard]] bool reportRefusedLinks(const WatchStatus& status);
    void lookAtOmissions(const WatchStatus& status);
    void lookAtTroubles(const WatchStatus& status);
    void writeEvents(const LockDelta& delta);
    void end(const std::optional<Error>& error = std::nullopt);
    [[nodiscard]] Status writeSnapshot();

    Session& m_session;
    const WatchWishes& m_wishes;
    const bool m_onScreen;
    LockMirror m_mirror;
    std::unique_ptr<LockBoard> m_board;
    QEventLoop m_loop;
    std::optional<Error> m_error;
    bool m_wasReady = false;
    bool m_wasSilent = false;
    std::optional<ListenMode> m_saidListening;
    LowMemoryNote m_lowMemory;
    QString m_saidScan;
    QStringList m_saidOmissions;
    bool m_saidSampling = false;
    bool m_saidDropping = false;
    quint64 m_leftOut = 0; ///< events that were not written
    QSet<QString> m_saidTroubles;
    QSet<QString> m_saidRefusals; ///< during the current outage
    std::optional<Error> m_blindness; ///< why nothing could be read yet
    bool m_isBlindnessSaid = false; ///< in the same words as at the end
};

Watch::Watch(Session& session, const WatchWishes& wishes)
    : m_session(session)
    , m_wishes(wishes)
    , m_onScreen(isOnScreen(session))
{
}

Result<int> Watch::run()
{
    if (!m_onScreen)
        m_session.invocation().deployment.watch.mostEvents = mostEvents;
    if (!m_onScreen && m_wishes.choice.filter) // on the screen, the operator can change the filter
        narrowScan(m_session.invocation().deployment.watch, *m_wishes.choice.filter);
    m_session.invocation().deployment.watch.receivesAnnouncements = true;
    if (const Status opened = m_session.open(); !opened)
        return fail(opened.error());
    LiveDeployment& deployment = m_session.deployment();
    connect(&deployment, &Deployment::deltaReady, this, &Watch::pull);
    connect(&deployment, &Deployment::failed, this, [this](const Error& error) { end(error); });
    followFamilies();
    if (m_wishes.duration) {
        const SteadyTime endsAt = SystemClock::instance().now() + *m_wishes.duration;
        m_session.setWriteDeadline(endsAt);
        callAt(endsAt, this, [this] { m_loop.quit(); });
    }
    if (m_onScreen)
        openBoard();
    else if (m_wishes.choice.sort || !m_wishes.choice.columns.empty())
        m_session.note(Cli::tr("--sort and --columns apply only to the table in the terminal UI; events are always "
                               "printed in the order in which they occur"));
    m_session.run(m_loop);
    if (m_board)
        closeBoard(m_session, std::exchange(m_board, nullptr));
    if (m_error)
        return fail(*m_error);
    // That no lock was shown says nothing then, and must not look like an answer.
    if (m_blindness && !m_session.outputClosed()) {
        if (m_isBlindnessSaid)
            return m_session.exitStatus(exitStatus(m_blindness->kind));
        return fail(*m_blindness);
    }
    if (const Status written = writeSnapshot(); !written)
        return fail(written.error());
    return m_session.exitStatus(0);
}

void Watch::followFamilies()
{
    FamilyFileWatcher& file = *m_session.invocation().families;
    connect(&file, &FamilyFileWatcher::installed, this, [this] { m_session.deployment().useNewFamilies(); });
    connect(&file, &FamilyFileWatcher::loaded, this, [this, &file] {
        if (m_onScreen)
            return; // the table would be written over
        for (const QString& fault : file.faultTexts())
            m_session.complain(fault);
        m_session.note(file.isGood()
                ? Cli::tr("%1 was reloaded: %2 lock families declared", nullptr, pluralCount(file.families()))
                      .arg(file.path(), QString::number(file.families()))
                : Cli::tr("%1 has errors: the previously loaded lock families remain in use").arg(file.path()));
    });
    file.follow();
}

void Watch::openBoard()
{
    m_board = std::make_unique<LockBoard>(m_wishes.choice, m_session.deployment());
    m_board->setCommandTarget(commandTarget(m_session.invocation()));
    followTerminal(m_session, *m_board);
    connect(m_board.get(), &LockBoard::endWanted, this, [this] { end(); });
}

void Watch::end(const std::optional<Error>& error)
{
    if (!m_error)
        m_error = error;
    m_loop.quit();
}

void Watch::pull()
{
    std::optional<LockDelta> delta = m_session.deployment().takeDelta();
    if (!delta)
        return;
    const std::optional<LockFilter>& filter = m_wishes.choice.filter;
    if (!m_onScreen && filter)
        delta->events = fittingEvents(*delta, m_mirror, *filter, SystemClock::instance().now());
    hidePossibleSecrets(delta->changed);
    hidePossibleSecrets(delta->events);
    if (!m_onScreen)
        writeEvents(*delta);
    if (!m_onScreen && m_wishes.printsActions) {
        for (const Announcement& announcement : std::exchange(delta->announcements.received, {}))
            m_session.write(announcementEventToJson(announcement) + '\n');
    }
    for (const QStringList lines = m_onScreen ? QStringList() : announcementLines(delta->announcements);
         const QString& line : lines)
        m_session.note(line);
    const WatchStatus status = delta->status;
    if ((!m_onScreen && filter) || !m_wishes.snapshotFile.isEmpty())
        m_mirror.apply(*delta);
    if (m_board)
        m_board->take(std::move(*delta));
    look(status);
    if (m_session.outputClosed())
        end();
}

void Watch::look(const WatchStatus& status)
{
    m_wasReady = m_wasReady || status.link == LinkState::Ready;
    // A server that was never there is an error; one that went away comes back, and the gap is told.
    if (!m_wasReady && status.link == LinkState::Lost && status.error)
        return end(*status.error);
    lookAtSilence(status);
    lookAtScan(status);
    lookAtOmissions(status);
    lookAtTroubles(status);
    if (const QString note = m_lowMemory.take(status); !note.isEmpty() && !m_onScreen)
        m_session.complain(note);
    // Until a pass begins, and after a lost connection until the gap is closed, another way may still be tried.
    const bool isSettled = status.completeness.pass > 0 && status.link == LinkState::Ready && !status.gapOpen
        && (status.listening == ListenMode::Tracking || status.listening == ListenMode::Polling);
    const bool wantsEvents = status.listenChoice != ListenChoice::Tracking && status.listenChoice != ListenChoice::Poll;
    const bool isEnabling = m_session.invocation().deployment.watch.enableNotifications
        && status.notifications == NotificationSetting::CanBeEnabled;
    const bool willBePublished = isEnabling || status.notifications == NotificationSetting::Sufficient;
    const bool isSubscribing = wantsEvents && willBePublished && !status.notificationsRefusal;
    if (!isSettled || isSubscribing || status.memoryShortage || m_saidListening == status.listening)
        return;
    m_saidListening = status.listening;
    if (!m_onScreen)
        m_session.note(listenNote(status));
}

/// Reports why servers refuse a reconnect, once per cause and outage. Returns whether any server does.
bool Watch::reportRefusedLinks(const WatchStatus& status)
{
    bool isRefused = false;
    for (const NodeStatus& node : status.nodes) {
        if (!node.isMember || node.isUp() || !node.error)
            continue;
        // A rejected password is a connect error for as long as the password command may supply a new one.
        if (isNoAnswer(*node.error) && troubleOf(*node.error) != Trouble::PasswordRejected)
            continue;
        isRefused = true;
        const QString cause = errorMessage(*node.error);
        if (m_saidRefusals.contains(cause))
            continue;
        m_saidRefusals += cause;
        m_session.writeError(*node.error, {});
    }
    if (std::ranges::all_of(status.nodes, [](const NodeStatus& node) { return !node.isMember || node.isUp(); }))
        m_saidRefusals.clear();
    return isRefused;
}

/// No events are no news then. On the screen the board tells it.
void Watch::lookAtSilence(const WatchStatus& status)
{
    // Of independent masters a minority may be away; in a cluster nobody else knows the locks of one.
    const bool isOneLost = status.quorum == 0
        && std::any_of(status.nodes.begin(), status.nodes.end(),
            [](const NodeStatus& node) { return node.isMember && node.link == LinkState::Lost; });
    const bool isSilent = m_wasReady && (isOneLost || !status.isAnswering());
    const bool isRefused = !m_onScreen && m_wasReady && reportRefusedLinks(status);
    if (m_onScreen || std::exchange(m_wasSilent, isSilent) == isSilent)
        return;
    if (!isSilent)
        return m_session.complain(Cli::tr("the server is responding again"));
    const Clock& clock = SystemClock::instance();
    const QDateTime since = status.silentSince ? wallTimeOf(*status.silentSince, clock)
        : status.gapSinceMs > 0                ? QDateTime::fromMSecsSinceEpoch(status.gapSinceMs)
                                               : clock.wallNow();
    const QString text = isRefused
        ? Cli::tr("Lockscope has been disconnected since %1, so any later changes to locks are unknown")
        : Cli::tr("the server has not replied since %1, so any later changes to locks are unknown");
    m_session.complain(text.arg(since.toLocalTime().toString(QStringLiteral("HH:mm:ss"))));
}

/// What cannot be seen, as soon as that is known, and again when it changes.
void Watch::lookAtOmissions(const WatchStatus& status)
{
    if (m_onScreen || !status.completeness.complete)
        return;
    if (status.sampledOut > 0 && !std::exchange(m_saidSampling, true))
        m_session.note(Cli::tr("%1 (use --deep to read these keys)").arg(sampledOutText(status)));
    if (status.hasDroppedChanges && !std::exchange(m_saidDropping, true))
        m_session.note(droppedChangesSpot().message);
    const QStringList omissions = omissionTexts(status, m_session.invocation().deployment.specs.first().user);
    if (omissions == m_saidOmissions)
        return;
    m_saidOmissions = omissions;
    for (const QString& omission : omissions)
        m_session.complain(omission);
}

/// What keeps locks from being seen, taken or released: each once, for as long as it lasts.
void Watch::lookAtTroubles(const WatchStatus& status)
{
    if (status.link != LinkState::Ready)
        return;
    const bool wasRead = status.completeness.passRunning
        || std::any_of(status.nodes.begin(), status.nodes.end(),
            [](const NodeStatus& node) { return node.completeness.completedAt.has_value(); });
    m_blindness = wasRead ? std::nullopt : status.error;
    QList<Error> troubles = status.troubles;
    if (m_blindness)
        troubles += *m_blindness;
    QSet<QString> present;
    for (const Error& trouble : std::as_const(troubles)) {
        const QString name
            = trouble.endpoint + QString(troubleName(troubleOf(trouble))) + QString::fromLatin1(trouble.command);
        present += name;
        if (!m_onScreen && !m_saidTroubles.contains(name))
            m_session.note(errorNote(trouble));
    }
    m_saidTroubles = present;
    // Programs read the error itself.
    const Invocation& invocation = m_session.invocation();
    m_isBlindnessSaid = m_blindness && !m_onScreen && !invocation.quiet && !invocation.json;
}

/// Where the passes run; and again when that changes.
void Watch::lookAtScan(const WatchStatus& status)
{
    const ScanSource& scan = status.scan;
    const QString where = scan.replica.isEmpty() ? scan.whyMaster : scan.replica;
    if (m_onScreen || where.isEmpty() || m_saidScan == where)
        return;
    m_saidScan = where;
    m_session.note(scanSummary(status));
}

void Watch::writeEvents(const LockDelta& delta)
{
    // A first pass brings a hundred thousand at once: their text need not be in memory as a whole.
    constexpr qsizetype pieceSize = 64 * 1024;
    QByteArray lines;
    for (const LockEvent& event : delta.events) {
        lines += eventToJson(event, delta.status) + '\n';
        if (lines.size() >= pieceSize) {
            m_session.write(lines);
            lines.clear();
        }
    }
    if (!lines.isEmpty())
        m_session.write(lines);
    if (delta.eventsDropped == 0)
        return;
    // The output reports every loss. One lock can lose events all the time, so only a far larger loss is news.
    const bool isNews = delta.eventsDropped > 10 * m_leftOut;
    m_leftOut += delta.eventsDropped;
    m_session.write(leftOutToJson(delta.eventsDropped, m_leftOut, SystemClock::instance()) + '\n');
    if (!isNews)
        return;
    m_session.note(
        Cli::tr("%1 events were dropped", nullptr, pluralCount(delta.eventsDropped)).arg(delta.eventsDropped));
}

Status Watch::writeSnapshot()
{
    if (m_wishes.snapshotFile.isEmpty())
        return {};
    // The engine knows best; where its picture has a gap, what was last believed has to do, and says so.
    const Result<LockSnapshot> whole
        = m_session.await(m_session.deployment().completeSnapshot(), snapshotPatience, false);
    LockSnapshot snapshot = whole ? *whole : m_mirror.snapshot();
    std::erase_if(
        snapshot.locks, [&](const LockRecord& lock) { return !m_wishes.choice.accepts(lock, snapshot.takenAt); });
    hidePossibleSecrets(snapshot.locks);
    SaveFile file(m_wishes.snapshotFile);
    const auto write = [&file](const QByteArray& piece) { file.write(piece); };
    writeSnapshotJson(snapshot, write);
    write("\n");
    return file.commit();
}

/// A recording on the board, for as long as somebody looks.
Result<int> replayOnBoard(Session& session, const WatchWishes& wishes)
{
    Result<Recording> recording = openRecording(session, wishes.recording, wishes.sinceMs);
    if (!recording)
        return fail(recording.error());
    session.signalWatcher().catchStops();
    PastPlayer player(std::move(*recording), wishes.sinceMs.value_or(0), wishes.speed);
    LockBoard board(wishes.choice, player, wishes.recording);
    followTerminal(session, board);
    QObject::connect(&board, &LockBoard::endWanted, &player, &PastPlayer::end);
    if (wishes.duration)
        callAt(SystemClock::instance().now() + *wishes.duration, &player, [&player] { player.end(); });
    player.run([&session](QEventLoop& loop) {
        session.run(loop);
        return !session.interrupted();
    });
    return session.exitStatus(0);
}

/// Events of a recording, at its pace or faster. Ends with the recording.
Result<int> replay(Session& session, const WatchWishes& wishes)
{
    Result<Recording> recording = openRecording(session, wishes.recording, wishes.sinceMs);
    if (!recording)
        return fail(recording.error());
    const SteadyTime begunAt = SystemClock::instance().now();
    std::optional<qint64> firstMs;
    LockMirror mirror;
    Replay past(wishes.sinceMs.value_or(0), [&](LockDelta delta, qint64 atMs) {
        const auto passed = Milliseconds(qint64(double(atMs - *(firstMs ? firstMs : firstMs = atMs)) / wishes.speed));
        const auto left = std::chrono::ceil<Milliseconds>(begunAt + passed - SystemClock::instance().now());
        if (left > 0ms) {
            QEventLoop loop;
            callAt(begunAt + std::min(passed, wishes.duration.value_or(passed)), &loop, [&loop] { loop.quit(); });
            session.run(loop);
        }
        const bool isOver = wishes.duration && SystemClock::instance().now() - begunAt >= *wishes.duration;
        if (session.interrupted() || session.outputClosed() || isOver)
            return false;
        if (wishes.choice.filter)
            delta.events = fittingEvents(delta, mirror, *wishes.choice.filter, pastTime(atMs));
        QByteArray lines;
        for (const LockEvent& event : delta.events)
            lines += eventToJson(event, delta.status, true) + '\n';
        if (!lines.isEmpty())
            session.write(lines);
        mirror.apply(delta);
        return true;
    });
    past.run(*recording, std::numeric_limits<qint64>::max());
    if (!firstMs && !recording->wasEnded())
        session.note(Cli::tr("nothing was recorded at that time"));
    return session.exitStatus(0);
}

class WatchCommand final : public Command {
public:
    WatchCommand();
    [[nodiscard]] Status check() override
    {
        const TableChoice& choice = m_wishes.choice;
        invocation().remarks += filterRemarks(choice.typedFilter);
        invocation().offersWrites = m_wishes.recording.isEmpty() && !invocation().json;
        if (m_wishes.printsActions && !m_wishes.recording.isEmpty())
            return usage(Cli::tr("--actions cannot be used with --in. Use history --actions instead"));
        if (!m_wishes.snapshotFile.isEmpty() && !m_wishes.recording.isEmpty())
            return usage(Cli::tr("--snapshot-at-end cannot be used with --in. Use list --at instead"));
        return invocation().json && (choice.sort || !choice.columns.empty())
            ? usage(Cli::tr("--sort and --columns cannot be used with --json, which prints events instead of a table"))
            : Status();
    }
    [[nodiscard]] Result<int> run(Session& session) override
    {
        if (m_wishes.recording.isEmpty())
            return Watch(session, m_wishes).run();
        return isOnScreen(session) ? replayOnBoard(session, m_wishes) : replay(session, m_wishes);
    }

private:
    WatchWishes m_wishes;
};

WatchCommand::WatchCommand()
    : Command({ "watch", CommandGroup::Look, Argument::Pattern, "[PATTERN]",
        Cli::tr("watch locks in real time, as a table or an event stream"),
        { { QStringLiteral("lockscope-cli watch --filter family:redisson"),
              Cli::tr("open the terminal UI (press '?' for shortcuts, 'q' to quit)") },
            { QStringLiteral("lockscope-cli watch --json --duration 60s --snapshot-at-end locks.json"),
                Cli::tr("print events for one minute, then save the locks that are still held") } } })
{
    WatchOptions& watch = invocation().deployment.watch;
    add(tableOptions(m_wishes.choice));
    add({ "possible", "", Cli::tr("include possible locks, and show why each one might not be a lock"),
        flag(watch.possible) });
    add({ "duration", "TIME", Cli::tr("stop after this duration (in seconds if no unit is given)"),
        duration(m_wishes.duration, { Milliseconds(1000) }) });
    add({ "snapshot-at-end", "FILE",
        Cli::tr("on exit, write the current locks to this file in the same format as list --json"),
        text(m_wishes.snapshotFile) });
    add({ "actions", "", Cli::tr("include the actions that operators announce in the event stream"),
        flag(m_wishes.printsActions) });
    add({ "in", "FILE", Cli::tr("replay a recording instead of watching a server"), text(m_wishes.recording) });
    add({ "speed", "N", Cli::tr("replay speed for --in (default: 1)"), rate(m_wishes.speed) });
    add({ "since", "WHEN", Cli::tr("start time of the replay (with --in)"), moment(m_wishes.sinceMs) });
    add(listenOption(invocation()));
    add(databasesOption(invocation()));
    add(budgetOption(invocation()));
    add(deepOption(invocation()));
}

} // namespace

CommandPointer makeWatchCommand() { return std::make_unique<WatchCommand>(); }

} // namespace lockscope::cli
