// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "deployment/watchsession.h"
#include "families/model/operatortoken.h"
#include "problemlines/releaseadvice.h"
#include "problems/announcedhistory.h"
#include "recording/announcements/announcementfile.h"
#include "reports/diagnosis/pastincidents.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/deploymentfixture.h"
#include "support/httpvisit.h"
#include "support/pseudoterminal.h"
#include "support/sentinelfixture.h"
#include "watch/announcements/announcementinbox.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// The channel `lockscope:actions`, from the operator who acts to the colleagues and the recorder.
class AnnouncementsTest : public QObject, DeploymentFixture {
    Q_OBJECT
private Q_SLOTS:
    void parserLimitsWhatItAccepts();
    void largeActionIsSplit();
    void inboxLimitsTheRate();
    void inboxMatchesOnlyWhatTheWatchSaw_data();
    void inboxMatchesOnlyWhatTheWatchSaw();
    void takeOverMatchesOnlyAnOperatorsToken_data();
    void takeOverMatchesOnlyAnOperatorsToken();
    void rateLimitSparesWhatTheWatchSaw_data();
    void rateLimitSparesWhatTheWatchSaw();
    void incidentTellsClaimsFromObservedActions();
    void floodDoesNotDisplaceMatchedActions();
    void storedFormatStaysReadable();
    void eachActionIsPublishedOnce();
    void recorderKeepsAColleaguesRelease();
    void refusedChannelIsHarmless();
    void terminalShowsAColleaguesRelease();
    void eventStreamHasAnnouncementsOnRequest();
    void nobodyIsAdvisedToUndoATakeOver_data();
    void nobodyIsAdvisedToUndoATakeOver();
    void theReleaseDialogRespectsATakeOver();
    void everyTopologyDeliversOnce_data();
    void everyTopologyDeliversOnce();

private:
    static constexpr char token[] = "0f8fad5bd9cb469fa16570867728950e";
    static constexpr int patienceMs = 60'000;

    static CliResult run(CliFixture& cli, const QString& line) { return cli.run(line.split(u' ')); }
    static Announcement releaseOf(const QByteArray& key)
    {
        return { {}, AnnouncedAction::ForceRelease, 0, { { key, tokenFingerprint(token) } }, u"ann"_s, u"laptop"_s,
            u"stuck"_s, u"INC-7"_s };
    }
    static QByteArray messageFor(const QByteArray& key) { return announcementMessages(releaseOf(key)).value(0); }
    static LockEvent eventOf(LockEventKind kind, const QByteArray& holder, qint64 atMs)
    {
        LockEvent event;
        event.atMs = atMs;
        event.kind = kind;
        event.key = "lock:a";
        event.token = holder;
        event.hasToken = true;
        event.previousToken = token;
        event.hasPreviousToken = kind == LockEventKind::HolderChanged;
        return event;
    }
    static bool hasSubscriber(CliFixture& cli)
    {
        return cli.ask({ "PUBSUB", "NUMSUB", announcementChannel }).endsWith(" 1");
    }
    static QByteArray contentsOf(const QString& path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    static QString writeSettings(CliFixture& cli, const QString& name, const QByteArray& text)
    {
        cli.setEnvironment(u"XDG_CONFIG_HOME"_s, cli.path(u"config"_s));
        const QString file = cli.path(u"config/lockscope/" + name);
        return makeFolderOf(file) && saveFile(file, text) ? file : QString();
    }
};

void AnnouncementsTest::parserLimitsWhatItAccepts()
{
    const QJsonObject good = QJsonDocument::fromJson(messageFor("lock:\xff")).object();
    const auto parsedWith = [&good](const char* field, const QJsonValue& value) {
        QJsonObject json = good;
        json[QLatin1StringView(field)] = value;
        return parseAnnouncement(QJsonDocument(json).toJson());
    };
    QCOMPARE(parsedWith("later", 1).value().locks, releaseOf("lock:\xff").locks);
    QVERIFY(!parsedWith("version", 2) && !parsedWith("action", u"flush"_s) && !parsedWith("db", -1));
    QVERIFY(!parsedWith("id", u"a>\r\nBcc: b"_s) && !parsedWith("locks", QJsonArray { 1 }));
    QVERIFY(!parsedWith("reason", QString(Announcement::mostMessageBytes, u'x')));
    QCOMPARE(parsedWith("reason", QString(5000, u'x')).value().reason.size(), 1000);
    const QString text = announcementText(parsedWith("user", u"\x1b[2J\n%2"_s).value());
    QVERIFY2(text.startsWith(uR"(\x1b[2J\x0a%2@laptop force-released)", Qt::CaseInsensitive), qPrintable(text));
    const QJsonObject claim { { u"key"_s, u"k"_s }, { u"ended_at"_s, u"2026-01-01T00:00:00Z"_s } };
    QCOMPARE(parsedWith("locks", QJsonArray { claim }).value().locks.first().endedMs, 0);
}

void AnnouncementsTest::largeActionIsSplit()
{
    Announcement all = releaseOf(QByteArray(Announcement::mostKeyBytes, '\1'));
    all.reason = QString(100'000, u'\1');
    for (int i = 0; i < 250; ++i)
        all.locks.append({ "lock:" + QByteArray::number(i) });
    QList<AnnouncedLock> received;
    for (const QByteArrayList messages = announcementMessages(all); const QByteArray& message : messages)
        received += parseAnnouncement(message).value_or(Announcement()).locks;
    QCOMPARE(received, all.locks);
}

void AnnouncementsTest::inboxLimitsTheRate()
{
    AnnouncementInbox inbox({ "lock:*" });
    for (int i = 0; i < 100; ++i)
        inbox.receive(messageFor("lock:a"), 1'000'000);
    LockDelta delta;
    inbox.apply(delta, 1'000'000);
    QCOMPARE(delta.announcements.received.size(), AnnouncementInbox::burst);
    QCOMPARE(delta.announcements.ignored, quint64(100 - AnnouncementInbox::burst));
    Announcement elsewhere = releaseOf("lock:c");
    elsewhere.database = 3;
    const QByteArray twice = messageFor("lock:b");
    for (const QByteArray& message : { twice, twice, messageFor("other:a"), announcementMessages(elsewhere).value(0) })
        inbox.receive(message, 1'010'000);
    inbox.apply(delta, 1'010'000);
    QCOMPARE(delta.announcements.received.size(), 1);
    QCOMPARE(delta.announcements.ignored, 0U);
}

void AnnouncementsTest::inboxMatchesOnlyWhatTheWatchSaw_data()
{
    QTest::addColumn<int>("afterMs"); // from the announcement to the event
    QTest::addColumn<QString>("twist");
    QTest::addColumn<bool>("matches");
    QTest::newRow("event first") << -5000 << u""_s << true;
    QTest::newRow("announcement first") << 100 << u""_s << true;
    QTest::newRow("released much later") << 20'000 << u""_s << false;
    QTest::newRow("found by a later scan") << 20'000 << u"inferred"_s << true;
    QTest::newRow("released long before") << -100'000 << u""_s << false;
    for (const char* twist : { "token", "database", "expired", "loss", "shorten" })
        QTest::newRow(twist) << -10 << QString::fromLatin1(twist) << false;
}

void AnnouncementsTest::inboxMatchesOnlyWhatTheWatchSaw()
{
    QFETCH(int, afterMs);
    QFETCH(QString, twist);
    QFETCH(bool, matches);
    constexpr qint64 announcedMs = 1'000'000;
    LockDelta seen;
    LockEvent& event = seen.events.emplace_back();
    event.atMs = announcedMs + afterMs;
    event.kind = twist == u"expired" ? LockEventKind::Expired : LockEventKind::Released;
    event.key = "lock:a";
    event.token = twist == u"token" ? "7c9e6679742540de944be07fc1f90ae7" : token;
    event.hasToken = true;
    event.database = twist == u"database" ? 1 : 0;
    event.certain = twist != u"inferred";
    event.loss = twist == u"loss" ? LossCause::Failover : LossCause::None;
    Announcement announcement = releaseOf("lock:a");
    announcement.action = twist == u"shorten" ? AnnouncedAction::Shorten : AnnouncedAction::ForceRelease;
    AnnouncementInbox inbox;
    LockDelta told;
    if (afterMs < 0)
        inbox.apply(seen, event.atMs);
    // Only one of two announcements can explain the ending.
    inbox.receive(announcementMessages(announcement).value(0), announcedMs);
    inbox.receive(announcementMessages(announcement).value(0), announcedMs);
    inbox.apply(told, announcedMs);
    if (afterMs >= 0)
        inbox.apply(seen, event.atMs);
    QCOMPARE(told.announcements.received.size(), 2);
    QCOMPARE(told.announcements.ends.size() + seen.announcements.ends.size(), matches ? 1 : 0);
}

void AnnouncementsTest::takeOverMatchesOnlyAnOperatorsToken_data()
{
    QTest::addColumn<bool>("isDeleted");
    QTest::addColumn<QByteArray>("successor");
    QTest::addColumn<bool>("matches");
    const QByteArray other = "7c9e6679742540de944be07fc1f90ae7";
    QTest::newRow("deleted") << true << QByteArray() << false;
    QTest::newRow("deleted and acquired") << true << other << false;
    QTest::newRow("handed over") << false << other << false;
    QTest::newRow("overwritten by an operator") << false << markedOperatorUuid() << true;
    QTest::newRow("replaced by an operator") << true << markedOperatorUuid() << true;
}

void AnnouncementsTest::takeOverMatchesOnlyAnOperatorsToken()
{
    QFETCH(bool, isDeleted);
    QFETCH(QByteArray, successor);
    QFETCH(bool, matches);
    constexpr qint64 nowMs = 1'000'000;
    Announcement takeOver = releaseOf("lock:a");
    takeOver.action = AnnouncedAction::TakeOver;
    AnnouncementInbox inbox;
    inbox.receive(announcementMessages(takeOver).value(0), nowMs);
    LockDelta first;
    if (isDeleted)
        first.events.push_back(eventOf(LockEventKind::Released, token, nowMs));
    inbox.apply(first, nowMs);
    LockDelta second;
    if (!successor.isEmpty())
        second.events.push_back(
            eventOf(isDeleted ? LockEventKind::Acquired : LockEventKind::HolderChanged, successor, nowMs));
    inbox.apply(second, nowMs);
    QCOMPARE(first.announcements.ends.size() + second.announcements.ends.size(), matches ? 1 : 0);
}

void AnnouncementsTest::rateLimitSparesWhatTheWatchSaw_data()
{
    QTest::addColumn<bool>("isEndingFirst");
    QTest::newRow("event first") << true;
    QTest::newRow("announcement first") << false;
}

void AnnouncementsTest::rateLimitSparesWhatTheWatchSaw()
{
    QFETCH(bool, isEndingFirst);
    constexpr qint64 nowMs = 1'000'000;
    AnnouncementInbox inbox;
    AnnouncementNews news;
    const auto apply = [&](bool hasEnding) {
        LockDelta delta;
        if (hasEnding)
            delta.events.push_back(eventOf(LockEventKind::Released, token, nowMs));
        inbox.apply(delta, nowMs);
        news.append(delta.announcements);
    };
    const auto flood = [&inbox](const QString& fingerprint) {
        Announcement noise = releaseOf("lock:noise");
        noise.locks.first().fingerprint = fingerprint;
        for (int i = 0; i < 300; ++i)
            inbox.receive(announcementMessages(noise).value(0), nowMs);
    };
    apply(isEndingFirst);
    flood(u"12345678"_s);
    // Two masters deliver the same message.
    const QByteArray real = messageFor("lock:a");
    inbox.receive(real, nowMs);
    inbox.receive(real, nowMs);
    flood(u"12345678"_s);
    apply(false);
    apply(!isEndingFirst);
    QCOMPARE(news.ends.size(), 1);
    QCOMPARE(news.received.size(), AnnouncementInbox::burst + 1);
    QCOMPARE(news.received.constLast().locks.first().key, "lock:a");

    flood(tokenFingerprint(token));
    apply(true);
    QCOMPARE(news.received.size(), 2 * AnnouncementInbox::burst);
}

void AnnouncementsTest::incidentTellsClaimsFromObservedActions()
{
    RecordedIncident incident;
    incident.startedMs = 1'000'000;
    incident.lastSeenMs = incident.endedMs = 1'060'000;
    incident.ending = HoldEnd::HandedOver;
    IncidentHold& hold = incident.holds.emplace_back();
    hold.key = "lock:a";
    hold.fingerprint = tokenFingerprint(token);
    hold.ending = HoldEnd::HandedOver;
    hold.endedMs = incident.endedMs;
    Announcement claim = releaseOf("lock:a");
    claim.receivedMs = 1'030'000;
    Announcement takeOver = releaseOf("lock:a");
    takeOver.action = AnnouncedAction::TakeOver;
    takeOver.user = u"bob"_s;
    takeOver.receivedMs = takeOver.locks.first().endedMs = incident.endedMs;
    noteAnnouncedActions(incident, { claim, takeOver });
    const QList<std::pair<QString, QString>> lines = pastIncidentLines(incident);
    QCOMPARE(lines.size(), 4);
    QVERIFY2(lines[0].second.endsWith(u"taken over"), qPrintable(lines[0].second));
    QVERIFY2(lines[1].second.endsWith(u"(taken over by bob@laptop)"), qPrintable(lines[1].second));
    QVERIFY2(lines[2].second.contains(u"(announced, but not observed)"), qPrintable(lines[2].second));
    QVERIFY2(lines[3].second.contains(u"(announced)"), qPrintable(lines[3].second));
    QVERIFY(recordedAnnouncementText(claim).startsWith(u"announced, but not observed: ann@laptop"));
    QVERIFY(recordedAnnouncementText(takeOver).startsWith(u"bob@laptop took over"));

    claim.action = AnnouncedAction::TakeOver;
    QCOMPARE(announcedTakeOvers({ takeOver, claim }).value(0).osUser, u"bob");
    claim.action = AnnouncedAction::HandBack;
    QVERIFY(announcedTakeOvers({ takeOver, claim }).isEmpty());
}

void AnnouncementsTest::floodDoesNotDisplaceMatchedActions()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"a.actions.json"_s);
    QList<Announcement> all(200, parseAnnouncement(messageFor("lock:a")).value());
    all.first().locks.first().endedMs = 1'000'000;
    QVERIFY(saveAnnouncements(file, all, 4096));
    QVERIFY(all.size() < 20);
    QCOMPARE(all.first().locks.first().endedMs, 1'000'000);
    QCOMPARE(readAnnouncements(file).value(), all);
}

void AnnouncementsTest::storedFormatStaysReadable()
{
    const QList<Announcement> stored = readAnnouncements(sourceDir("/tests/integration/version1.actions.json")).value();
    QCOMPARE(announcementText(stored.value(0)), uR"(ann@laptop force-released lock:a: "stuck" (ticket INC-7))");
    QCOMPARE(stored.first().receivedMs - stored.first().locks.first().endedMs, 25);
}

void AnnouncementsTest::eachActionIsPublishedOnce()
{
    CliFixture cli(cliPath());
    BlockingClient listener(cli.server().socketPath());
    listener.run({ "SUBSCRIBE", announcementChannel });
    const auto next
        = [&listener] { return parseAnnouncement(listener.read().items.value(2).text).value_or(Announcement()); };
    const auto act
        = [&cli](const QString& words) { return run(cli, u"force-release --yes --reason why " + words).status; };
    cli.ask({ "SET", "lock:a", token, "EX", "600" });
    cli.ask({ "SET", "lock:b", token, "EX", "700" });
    QCOMPARE(act(u"lock:a lock:b --any-token --ticket INC-7"_s), 0);
    const Announcement both = next();
    QCOMPARE(both.locks, releaseOf("lock:a").locks + releaseOf("lock:b").locks);
    QCOMPARE(both.reason + both.ticket, u"whyINC-7");
    QCOMPARE(run(cli, u"restore 1 --yes"_s).status, 0);
    QCOMPARE(next().action, AnnouncedAction::Restore);
    QVERIFY(act(u"lock:a --expect-token another"_s) != 0);
    QCOMPARE(act(u"lock:a --any-token --act shorten --ttl 5m"_s), 0);
    QCOMPARE(next().action, AnnouncedAction::Shorten);
    QCOMPARE(act(u"lock:a --any-token --act take-over --ttl 5m"_s), 0);
    const Announcement takeOver = next();
    QCOMPARE(takeOver.action, AnnouncedAction::TakeOver);
    QCOMPARE(takeOver.locks, releaseOf("lock:a").locks);
    QVERIFY(!writeSettings(cli, u"lockscope.ini"_s, "[team]\nannounce-actions: no\n").isEmpty());
    QCOMPARE(act(u"lock:a --any-token --act shorten --ttl 1m"_s), 0);
    QVERIFY(!writeSettings(cli, u"lockscope.ini"_s, "[team]\nannounce-actions=no\n").isEmpty());
    QCOMPARE(act(u"lock:a --any-token"_s), 0);
    cli.ask({ "PUBLISH", announcementChannel, "last" });
    QCOMPARE(listener.read().items.value(2).text, "last");
}

void AnnouncementsTest::recorderKeepsAColleaguesRelease()
{
    CliFixture cli(cliPath());
    BlockingClient client(cli.server().socketPath());
    client.run({ "HSET", "lock:billing", "8743c9c0-0795-4907-87fd-6c719a6b4586:1", "1" });
    client.run({ "RESTORE", "lock:billing", "600000", client.run({ "DUMP", "lock:billing" }).text, "REPLACE",
        "IDLETIME", "7200" });
    client.run({ "SUBSCRIBE", "redisson_lock__channel:{lock:billing}" });
    cli.ask({ "SET", "lock:held", token, "EX", "600" });
    const QString trail = cli.path(u"trail"_s);
    const QString pages = cli.path(u"pages"_s);
    writeSettings(cli, u"alerts.conf"_s,
        u"[hook trail]\ncommand = tee -a %1\nstates = action\n[hook pager]\ncommand = tee -a %2\n"_s.arg(trail, pages)
            .toUtf8());
    const quint16 port = freeLoopbackPort();
    const auto recorder = cli.start({ u"record"_s, u"--alerts"_s, u"--metrics"_s, QString::number(port), u"--out"_s,
        cli.path(u"service.lockrec"_s) });
    const auto first = [&cli](const QString& words) { return run(cli, u"history --json " + words).lines().value(0); };
    QTRY_COMPARE_WITH_TIMEOUT(first(u"--incidents"_s)[u"kind"].toString(), u"blocking", patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(hasSubscriber(cli), patienceMs);
    cli.ask({ "PUBLISH", announcementChannel, messageFor("lock:held") });
    cli.ask({ "PUBLISH", announcementChannel, "{" });
    cli.setEnvironment(u"LOCKSCOPE_AUDIT_FILE"_s, cli.path(u"colleague.sqlite"_s));
    QCOMPARE(run(cli, u"force-release lock:billing --any-token --yes --reason INC-9"_s).status, 0);
    cli.setEnvironment(u"LOCKSCOPE_AUDIT_FILE"_s, cli.auditFile());
    QTRY_COMPARE_WITH_TIMEOUT(first(u"--incidents"_s)[u"ending"].toString(), u"forced", patienceMs);
    const QJsonValue action = first(u"--incidents"_s).value(u"actions")[0];
    QVERIFY(action[u"announced"].toBool() && action[u"reason"] == u"INC-9"_s && action[u"audit_id"].isNull());
    const auto holdOf = [&cli](const QString& key) { return run(cli, u"history --json " + key).lines().constLast(); };
    const QJsonObject hold = holdOf(u"lock:billing"_s);
    QVERIFY(hold[u"ended"] == u"forced"_s && hold[u"announced"].toBool() && hold[u"reason"] == u"INC-9"_s);
    QCOMPARE(holdOf(u"lock:held"_s)[u"ended"].toString(), u"still_held");
    QCOMPARE(run(cli, u"history --actions --json"_s).lines().size(), 2);
    QVERIFY(run(cli, u"history lock:held --actions"_s).out.contains("ann@laptop force-released lock:held"));
    QVERIFY(pageAt(port, "/metrics").contains("\nlockscope_forced_ends_total 1\n"));
    QTRY_COMPARE_WITH_TIMEOUT(contentsOf(trail).count('\n'), 2, patienceMs);
    const QJsonObject message = CliResult { 0, contentsOf(trail), {} }.lines().constLast();
    QVERIFY(message[u"state"] == u"action"_s && message[u"announcement"][u"reason"] == u"INC-9"_s);
    QVERIFY(!contentsOf(pages).contains("INC-9"));
    recorder->terminate();
    const QByteArray log = CliFixture::finish(*recorder).err;
    QVERIFY2(log.contains("force-released lock:billing: \"INC-9\"") && log.contains("ignored announcements"),
        log.constData());
}

void AnnouncementsTest::refusedChannelIsHarmless()
{
    CliFixture cli(cliPath());
    cli.ask({ "SET", "lock:a", token, "EX", "600" });
    cli.ask({ "ACL", "SETUSER", "default", "resetchannels", "&__keyspace@0__:*", "&__redis__:invalidate" });
    const quint16 port = freeLoopbackPort();
    const auto recorder = cli.start({ u"record"_s, u"--alerts"_s, u"--metrics"_s, QString::number(port) });
    QByteArray log;
    QTRY_VERIFY_WITH_TIMEOUT((log += recorder->readAllStandardError()).contains("&lockscope:actions"), patienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(pageAt(port, "/metrics").contains("\nlockscope_complete 1\n"), patienceMs);
    const CliResult release = run(cli, u"force-release lock:a --any-token --yes --reason why"_s);
    QCOMPARE(release.status, 0);
    QVERIFY2(!release.err.contains("lockscope:actions"), release.err.constData());
    const QByteArray calls = cli.ask({ "INFO", "errorstats" });
    QVERIFY2(calls.contains("errorstat_NOPERM:count=2\r"), calls.constData());
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).out, QByteArray());
}

void AnnouncementsTest::terminalShowsAColleaguesRelease()
{
    CliFixture cli(cliPath());
    PseudoTerminal terminal(120, 20);
    QProcessEnvironment environment = cli.environment();
    environment.insert(u"TERM"_s, u"xterm-256color"_s);
    const auto watch = terminal.start(cliPath(), { u"watch"_s }, environment);
    QTRY_VERIFY_WITH_TIMEOUT(hasSubscriber(cli), patienceMs);
    cli.ask({ "PUBLISH", announcementChannel, messageFor("lock:a") });
    QVERIFY(terminal.waitForScreen(u"ann@laptop force-released lock:a: \"stuck\""_s));
    terminal.type("q");
    QVERIFY(watch->waitForFinished(patienceMs));
}

void AnnouncementsTest::eventStreamHasAnnouncementsOnRequest()
{
    CliFixture cli(cliPath());
    const auto plain = cli.start({ u"watch"_s, u"--json"_s });
    const auto full = cli.start({ u"watch"_s, u"--json"_s, u"--actions"_s });
    QTRY_VERIFY_WITH_TIMEOUT(cli.ask({ "PUBSUB", "NUMSUB", announcementChannel }).endsWith(" 2"), patienceMs);
    cli.ask({ "PUBLISH", announcementChannel, messageFor("lock:a") });
    QTRY_VERIFY_WITH_TIMEOUT(full->canReadLine(), patienceMs);
    const QJsonObject event = QJsonDocument::fromJson(full->readLine()).object();
    QCOMPARE(event[u"event"].toString(), u"announced");
    QCOMPARE(event[u"announcement"][u"ticket"].toString(), u"INC-7");
    QByteArray log;
    QTRY_VERIFY_WITH_TIMEOUT((log += plain->readAllStandardError()).contains("ann@laptop"), patienceMs);
    plain->terminate();
    full->terminate();
    QCOMPARE(CliFixture::finish(*plain).out, QByteArray());
    QCOMPARE(CliFixture::finish(*full).out, QByteArray());
}

void AnnouncementsTest::nobodyIsAdvisedToUndoATakeOver_data()
{
    QTest::addColumn<QByteArrayList>("acquire");
    QTest::newRow("plain") << QByteArrayList { "SET", "lock:billing", token };
    QTest::newRow("redisson") << QByteArrayList { "HSET", "lock:billing", "8743c9c0-0795-4907-87fd-6c719a6b4586:1",
        "1" };
}

/// The programs start after the take-over, so they know only its token.
void AnnouncementsTest::nobodyIsAdvisedToUndoATakeOver()
{
    QFETCH(QByteArrayList, acquire);
    CliFixture cli(cliPath());
    BlockingClient client(cli.server().socketPath());
    client.run(acquire);
    client.run({ "EXPIRE", "lock:billing", "30" });
    QCOMPARE(
        run(cli, u"force-release lock:billing --any-token --act take-over --ttl 3h --yes --reason why"_s).status, 0);
    client.run({ "RESTORE", "lock:billing", "3600000", client.run({ "DUMP", "lock:billing" }).text, "REPLACE",
        "IDLETIME", "7200" });
    client.run({ "SUBSCRIBE", "redisson_lock__channel:{lock:billing}" });
    cli.setEnvironment(u"LOCKSCOPE_AUDIT_FILE"_s, cli.path(u"colleague.sqlite"_s));
    const CliResult diagnosis = run(cli, u"diagnose --no-trace --duration 2s --json"_s);
    QVERIFY2(diagnosis.status == 0 && !diagnosis.out.contains("force-release"), diagnosis.out.constData());
    for (const QString& line : { u"show lock:billing"_s, u"force-release lock:billing --any-token --dry-run"_s }) {
        const CliResult preview = run(cli, line);
        QVERIFY2(QByteArray(preview.out + preview.err).contains("has taken this lock over"), preview.out.constData());
    }
    writeSettings(cli, u"alerts.conf"_s, "[rule any]\nfilter = lock:billing\nfor = 0s\n");
    const auto recorder = cli.start({ u"record"_s, u"--alerts"_s, u"--json"_s });
    QTRY_VERIFY_WITH_TIMEOUT(recorder->canReadLine(), patienceMs);
    const QByteArray alert = recorder->readLine();
    QVERIFY2(alert.contains("taken this lock over") && alert.contains("lockscope-cli diagnose lock:billing")
            && !alert.contains("force-release"),
        alert.constData());
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
}

void AnnouncementsTest::theReleaseDialogRespectsATakeOver()
{
    LockRecord hold;
    hold.hasToken = true;
    hold.token = token;
    hold.deadline = steadyNow() + std::chrono::hours(1);
    QVERIFY(releaseAdvice({ { &hold, {} } }).contains(u"release only if"));
    hold.token = markedOperatorUuid() + ":1";
    QVERIFY(releaseAdvice({ { &hold, {} } }).contains(u"ask the operator"));
}

void AnnouncementsTest::everyTopologyDeliversOnce_data()
{
    QTest::addColumn<int>("subscriptions");
    QTest::newRow("sentinel") << 1;
    QTest::newRow("cluster") << 2;
    QTest::newRow("redlock") << 3;
}

void AnnouncementsTest::everyTopologyDeliversOnce()
{
    QFETCH(int, subscriptions);
    begin();
    const auto sentinels = subscriptions == 1 ? std::make_unique<SentinelFixture>() : nullptr;
    const auto cluster = subscriptions == 2 ? std::make_unique<ClusterFixture>(3, false) : nullptr;
    QVERIFY((!sentinels || sentinels->waitUntilSettled()) && (!cluster || cluster->waitUntilOk()));
    GroupFixture quorum(subscriptions == 3 ? 3 : 0);
    GroupFixture& servers = sentinels ? sentinels->servers() : cluster ? cluster->servers() : quorum;
    DeploymentOptions options;
    options.specs = sentinels ? QList { sentinels->spec() } : cluster ? QList { cluster->spec() } : quorum.specs();
    WatchSession::configure(options.watch);
    const QByteArray key = cluster ? cluster->keyOn(2, "lock:") : "lock:a";
    servers.runAll({ "SET", key, token, "EX", "600" });
    const auto deployment = start(options);
    AnnouncementNews news;
    bool isSeen = false;
    connect(deployment.get(), &Deployment::deltaReady, this, [&] {
        const LockDelta delta = deployment->takeDelta().value_or(LockDelta());
        news.append(delta.announcements);
        isSeen = isSeen || (!delta.changed.empty() && delta.status.completeness.complete);
    });
    const auto subscribers = [&servers] {
        qint64 sum = 0;
        for (int i = 0; i < servers.serverCount(); ++i)
            sum += servers.run(i, { "PUBSUB", "NUMSUB", announcementChannel }).items.value(1).number;
        return sum;
    };
    QTRY_VERIFY_WITH_TIMEOUT(isSeen && subscribers() == subscriptions, patienceMs);
    (void)deployment->forceRelease({ { { key, FamilyId::None, token } }, u"why"_s });
    QTRY_COMPARE_WITH_TIMEOUT(news.ends.size(), 1, patienceMs);
    // Each subscription delivers this message after the first one.
    servers.runAll({ "PUBLISH", announcementChannel, messageFor("lock:last") });
    QTRY_COMPARE_WITH_TIMEOUT(news.received.constLast().locks.first().key, "lock:last", patienceMs);
    QCOMPARE(news.received.size(), 2);
    QVERIFY(news.ends.first().isAudited);
}

QTEST_GUILESS_MAIN(AnnouncementsTest)
#include "tst_announcements.moc"
