// SPDX-License-Identifier: GPL-3.0-or-later
#include "sharing/recorderclient.h"

#include "alerts/alertsetting.h"
#include "base/files/savefile.h"
#include "connections/kubeaccess.h"
#include "locks/status/serverlineage.h"
#include "memory/markfile.h"
#include "problems/incidentfile.h"
#include "recording/announcements/announcementfile.h"
#include "recording/recordedcoverage.h"
#include "sharing/sharingtext.h"
#include "watch/holds/holdhistory.h"

#include <algorithm>

namespace lockscope {

namespace {

/// 4 MiB in flight keep a link of 100 Mbit/s busy up to a round trip of 300 ms.
constexpr int mostRequestedRanges = 16;

/// Whoever controls the recorder must not be able to put a command on an operator's clipboard.
void rebuildAlertCommands(AlertState& state, const CommandTarget& target)
{
    state.remarks.lines.removeIf([](const QString& line) { return line.contains(u"lockscope-cli "); });
    for (Notice& notice : state.notices) {
        const bool isDiagnosable = !notice.diagnose.isEmpty();
        notice.diagnose = notice.look = notice.trace = notice.mend = QString();
        if (notice.state == NoticeState::Resolved || notice.locks.isEmpty())
            continue;
        const NoticedLock& worst = notice.locks.constFirst();
        notice.look = SuggestedCommand("show").key(worst.key).database(worst.database).text(target);
        SuggestedCommand diagnose("diagnose");
        (notice.keyCount > 1 ? diagnose.inScope() : diagnose.key(worst.key)).database(worst.database);
        if (isDiagnosable)
            notice.diagnose = diagnose.text(target);
        if (!notice.evidence.endsWith(target.passwordCommandAdvice()))
            addPasswordCommandAdvice(notice, target);
    }
}

bool recordsAnyDatabase(const RecordedServers& recorded, const QList<qint32>& wanted)
{
    return recorded.databases.isEmpty() || wanted.isEmpty()
        || std::ranges::any_of(wanted, [&recorded](qint32 number) { return recorded.databases.contains(number); });
}

QString recordedServersText(const RecordedServers& recorded)
{
    if (recorded.databases.isEmpty())
        return recorded.name;
    return SharingText::tr("%1 (database %2)").arg(recorded.name, DatabaseChoice { false, recorded.databases }.text());
}

} // namespace

RecorderClient::RecorderClient(const RecorderAddress& address, Milliseconds timeout)
    : m_address(address.text())
    , m_mirror(recording())
    , m_link(address, address.kube ? std::max(timeout, defaultKubeTimeout) : timeout)
{
}

void RecorderClient::open(Handler<void> done)
{
    m_link.ask({}, [this, done = std::move(done)](const Result<QByteArray>& reply) mutable {
        if (!m_folder.isValid())
            return done(fail(ErrorKind::Storage, m_folder.errorString()));
        done(reply.and_then(parseRecorderAbout).and_then([this](const RecorderAbout& about) -> Status {
            if (about.deployments.size() <= m_chosen)
                return malformedShareReply();
            m_about = about;
            m_clockOffset = Milliseconds(about.nowMs - QDateTime::currentMSecsSinceEpoch());
            return {};
        }));
    });
}

QStringList RecorderClient::troubles() const
{
    constexpr qint64 mentionedMs = 3'600'000;
    const RecorderTroubles recent = m_about.deployments.value(m_chosen).troubles.since(m_about.nowMs - mentionedMs);
    QStringList sentences;
    for (const QList<BlindSpot> spots = coverageOf(recent).blindSpots(); const BlindSpot& spot : spots)
        sentences += spot.message;
    return sentences;
}

// Addresses prove nothing: `localhost` differs between machines, and one server has other names behind a tunnel.
Result<bool> RecorderClient::choose(
    const QList<ConnectionSpec>& masters, const DatabaseChoice& databases, const ServerFacts& facts)
{
    const QList<ServerIdentity> own { { {}, facts.mode == "sentinel" ? QByteArray() : facts.runId, facts.replicationId,
        facts.formerReplicationId } };
    const QList<qint32> wanted
        = databases.all || !databases.numbers.isEmpty() ? databases.numbers : QList { masters.first().database };
    std::optional<int> unconfirmed;
    bool hasOwnAddress = false;
    QStringList names;
    for (int i = 0; i < m_about.deployments.size(); ++i) {
        const RecordedServers& recorded = m_about.deployments.at(i);
        names += recordedServersText(recorded);
        const bool isComparable = !own.first().runId.isEmpty() && !recorded.servers.isEmpty()
            && std::ranges::none_of(recorded.servers, &QByteArray::isEmpty, &ServerIdentity::runId);
        if (!recordsAnyDatabase(recorded, wanted))
            continue;
        if (isComparable && ServerLineage { own }.originOf(recorded.servers) == ServerOrigin::ThisServer) {
            m_chosen = i;
            return true;
        }
        const bool isOwnAddress = recorded.name == MarkFile::serverName(masters);
        hasOwnAddress = hasOwnAddress || isOwnAddress;
        if (!isComparable && (m_about.deployments.size() == 1 || isOwnAddress))
            unconfirmed = i;
    }
    if (!unconfirmed && hasOwnAddress)
        return fail(ErrorKind::Usage,
            SharingText::tr("it knows a different Redis process at %1. If the server has just restarted, try again in "
                            "a few seconds. Otherwise, this address leads to another server on the recorder's machine")
                .arg(MarkFile::serverName(masters)));
    if (!unconfirmed)
        return fail(ErrorKind::Usage,
            SharingText::tr("it watches another server or database: %1").arg(names.join(QStringLiteral("; "))));
    m_chosen = *unconfirmed;
    return false;
}

void RecorderClient::fetchRecording(const MirrorPeriod& period, std::function<void()> grown, Handler<void> done)
{
    m_grown = std::move(grown);
    m_fetched = std::move(done);
    m_link.ask({ ShareRequest::Kind::Head, m_chosen }, [this, period](Result<QByteArray> head) {
        if (head && head->isEmpty())
            head = fail(ErrorKind::Unreadable, SharingText::tr("it has no recording yet"));
        m_fetchStatus
            = head.and_then([&](const QByteArray& bytes) { return m_mirror.plan(bytes, period); })
                  .transform([this](std::deque<RecordingMirror::Range> ranges) { m_ranges = std::move(ranges); });
        requestRanges();
    });
}

void RecorderClient::requestRanges()
{
    for (; m_fetchStatus && !m_ranges.empty() && m_requestedRanges < mostRequestedRanges; ++m_requestedRanges) {
        const RecordingMirror::Range range = m_ranges.front();
        m_ranges.pop_front();
        m_link.ask({ ShareRequest::Kind::Read, m_chosen, range.offset, range.length },
            [this, range](const Result<QByteArray>& bytes) { takeRange(range, bytes); });
    }
    if (m_requestedRanges == 0)
        std::exchange(m_fetched, {})(m_fetchStatus);
}

void RecorderClient::takeRange(const RecordingMirror::Range& range, const Result<QByteArray>& bytes)
{
    --m_requestedRanges;
    if (m_fetchStatus) {
        m_fetchStatus = bytes.and_then([&](const QByteArray& part) { return m_mirror.take(range, part); })
                            .transform([this](bool hasGrown) {
                                if (hasGrown && m_grown)
                                    m_grown();
                            });
    }
    requestRanges();
}

void RecorderClient::fetchDocument(ShareRequest::Kind kind, const QString& file, Handler<void> done)
{
    const ShareRequest request { .kind = kind, .deployment = m_chosen, .knownDigest = m_digests.value(file) };
    m_link.ask(request, [this, file, done = std::move(done)](const Result<QByteArray>& reply) mutable {
        if (reply && (reply->isEmpty() || shareDigest(*reply) == m_digests.value(file)))
            return done({});
        done(reply.and_then(printableDocument).and_then([&](const QByteArray& text) {
            return saveFile(file, text).transform([&] { m_digests.insert(file, shareDigest(*reply)); });
        }));
    });
}

void RecorderClient::fetchActions(Handler<void> done)
{
    fetchDocument(ShareRequest::Kind::Actions, announcementFileOf(recording()), std::move(done));
}

void RecorderClient::fetchIncidents(Handler<void> done)
{
    const auto first = std::make_shared<Status>();
    fetchDocument(ShareRequest::Kind::Incidents, incidentFileOf(recording()),
        [first](const Status& fetched) { *first = fetched; });
    fetchActions([first, done = std::move(done)](const Status& fetched) mutable { done(*first ? fetched : *first); });
}

void RecorderClient::fetchHoldTimes(std::shared_ptr<HoldHistory> history, Handler<void> done)
{
    m_link.ask({ ShareRequest::Kind::Holds, m_chosen },
        [history = std::move(history), done = std::move(done)](const Result<QByteArray>& reply) mutable {
            done(reply.and_then([&history](const QByteArray& text) -> Status {
                return !history || text.isEmpty() || history->addFromJson(text) ? Status() : malformedShareReply();
            }));
        });
}

void RecorderClient::fetchAlerts(const CommandTarget& target, Handler<Alerts> done)
{
    const AlertFiles files = AlertFiles::beside(recording());
    const auto silencesFetched = std::make_shared<Status>();
    fetchDocument(ShareRequest::Kind::Silences, files.silences,
        [silencesFetched](const Status& fetched) { *silencesFetched = fetched; });
    const auto read = [this, files, target]() -> Result<Alerts> {
        Result<AlertState> state = readAlertState(files);
        if (!state)
            return fail(state.error());
        state->isWatched = deployment().evaluatesAlerts;
        if (state->savedMs > 0)
            state->savedMs -= m_clockOffset.count(); // its age decides whether the state is current
        rebuildAlertCommands(*state, target.forOthers());
        return readSilences(files, QDateTime::currentMSecsSinceEpoch() + m_clockOffset.count())
            .transform([&state](const QList<Silence>& silences) {
                return Alerts { *state, silences };
            });
    };
    fetchDocument(ShareRequest::Kind::Alerts, files.state,
        [read, silencesFetched, done = std::move(done)](
            const Status& fetched) mutable { done((fetched ? *silencesFetched : fetched).and_then(read)); });
}

void RecorderClient::addSilence(const Silence& silence, Handler<void> done)
{
    m_link.ask({ ShareRequest::Kind::Silence, m_chosen, 0, 0, silence },
        [done = std::move(done)](
            const Result<QByteArray>& reply) mutable { done(reply.transform([](const QByteArray&) {})); });
}

QString RecorderClient::explain(const Error& error) const
{
    return (isNoAnswer(error) ? SharingText::tr("the recorder at %1 is unreachable: %2")
                              : SharingText::tr("cannot use the recorder at %1: %2"))
        .arg(m_address, error.detail);
}

} // namespace lockscope
