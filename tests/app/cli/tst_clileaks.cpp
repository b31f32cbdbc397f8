// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/realshell.h"
#include "support/secretsearch.h"

#include <QFile>
#include <QJsonArray>
#include <QSet>
#include <QTest>

namespace lockscope {

using namespace Qt::StringLiterals;

/// What Lockscope stores or sends has no session ID, no login code and no password command.
class CliLeaksTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void hooksGetShortKeysUnlessTheyOptOut();
    void notesAndReportsHaveShortKeys();
    void aShortFormNamesOneKeyInEveryCommand();
    void aShortNumberHasNoStoredOrSentFingerprint();
    void anAlertWithoutFingerprintOutlivesARestart();
    void aPasswordCommandIsOnlyOnStandardOutput();

private:
    static QStringList words(const QByteArray& line) { return QString::fromUtf8(line).split(u' '); }
    CliResult run(const QByteArray& line) { return m_cli->run(words(line)); }
    QByteArray ask(const QByteArray& line) { return m_cli->ask(line.split(' ')); }
    QByteArray pathOf(const char* name) { return m_cli->path(QString::fromLatin1(name)).toUtf8(); }
    QByteArray contentsOf(const char* name);
    QList<QJsonObject> told(const char* name = "short") { return CliResult { 0, contentsOf(name), {} }.lines(); }
    CliResult paste(const QString& command) { return runInShell(*m_cli, cliPath(), u"sh"_s, command); }
    void putOld(const QByteArray& key, const QByteArray& token); ///< without a TTL, and idle for two hours
    static void stop(QProcess& recorder, CliResult* result = nullptr);

    std::unique_ptr<CliFixture> m_cli;
};

static QByteArray leakedJobKey() { return "lock:job:01936c5e-7d3f-7e0a-9c11-5a2b6d7e8f90"; }
static QByteArray neighborJobKey() { return "lock:job:01936c5e-7d40-7b21-8e57-c3d41f0a66b2"; }
static QByteArray leakedJobPart() { return "5a2b6d7e8f90"; }
static QByteArray jobToken() { return "FffCPk6nrbb-E5QHDxN0eQ"; }

void CliLeaksTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"LOCKSCOPE_ALERTS_FILE"_s, m_cli->path(u"alerts.conf"_s));
    const auto hook = [this](const char* name) {
        return QByteArray("[hook " + QByteArray(name) + "]\nstates = firing resolved action\n"
            + "command = /bin/sh -c 'cat >> \"$0\"' " + pathOf(name) + '\n');
    };
    QFile rules(m_cli->path(u"alerts.conf"_s));
    QVERIFY(rules.open(QIODevice::WriteOnly));
    rules.write(
        QByteArray("[rule held]\nfilter = held>1s\nfor = 0s\n" + hook("short") + hook("whole") + "keys = whole\n"));
}

QByteArray CliLeaksTest::contentsOf(const char* name)
{
    QFile file(m_cli->path(QString::fromLatin1(name)));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

void CliLeaksTest::putOld(const QByteArray& key, const QByteArray& token)
{
    BlockingClient client(m_cli->server().socketPath());
    client.run({ "SET", key, token });
    client.run({ "RESTORE", key, "0", client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" });
}

void CliLeaksTest::stop(QProcess& recorder, CliResult* result)
{
    recorder.terminate();
    const CliResult finished = CliFixture::finish(recorder);
    if (result)
        *result = finished;
}

void CliLeaksTest::hooksGetShortKeysUnlessTheyOptOut()
{
    putOld(leakedJobKey(), jobToken());
    const auto recorder = m_cli->start(words("record --alerts --json"));
    QTRY_VERIFY_WITH_TIMEOUT(!told().isEmpty() && !told("whole").isEmpty(), 30'000);
    const QJsonObject alert = told().constFirst();
    QCOMPARE(alert[u"keys"][0].toString(), shortKeyText(leakedJobKey()));
    QCOMPARE(alert[u"locks"][0][u"key"].toString(), shortKeyText(leakedJobKey()));
    QVERIFY(alert[u"cause"].toString().contains(shortKeyText(leakedJobKey())));
    QCOMPARE(told("whole").constFirst()[u"locks"][0][u"key"].toString().toUtf8(), leakedJobKey());
    QTRY_VERIFY(run("alerts --json").out.contains(leakedJobKey()));

    ask("SET " + neighborJobKey() + ' ' + jobToken());
    QCOMPARE(paste(alert[u"look"].toString() + u" --json").json()[u"key"].toString().toUtf8(), leakedJobKey());
    QCOMPARE(paste(alert[u"mend"].toString() + u" --yes --watch-after 0").status, 0);
    QCOMPARE(ask("EXISTS " + leakedJobKey()), "0");
    QCOMPARE(ask("EXISTS " + neighborJobKey()), "1");
    QTRY_VERIFY_WITH_TIMEOUT(contentsOf("short").contains("\"announcement\""), 30'000);

    CliResult recorded;
    stop(*recorder, &recorded);
    QVERIFY2(!contentsOf("short").contains(leakedJobPart()), contentsOf("short").constData());
    QVERIFY(recorded.out.contains(leakedJobKey()));
    QVERIFY(run("history --actions --json").out.contains(leakedJobKey()));

    // The key is gone, but the recording knows it.
    const QByteArray form = shortKeyText(leakedJobKey()).toUtf8();
    const QByteArray history = run("history --json " + form).out;
    QVERIFY2(history.contains(leakedJobKey()) && !history.contains(neighborJobKey()), history.constData());
    QCOMPARE(run("acquire --json --ttl 60s " + form).json()[u"key"].toString().toUtf8(), leakedJobKey());
}

void CliLeaksTest::notesAndReportsHaveShortKeys()
{
    putOld(leakedJobKey(), jobToken());
    const QByteArray form = shortKeyText(leakedJobKey()).toUtf8();
    for (const char* name : { "report.html", "report.md" }) {
        QVERIFY(run("diagnose --no-trace --duration 1s --out " + pathOf(name)).out.contains(leakedJobKey()));
        const QByteArray report = contentsOf(name);
        QVERIFY2(report.contains(QByteArray("force-release " + form)) && !report.contains(leakedJobPart()),
            report.constData());
    }

    const QByteArray note = run("show --note " + leakedJobKey()).out;
    QVERIFY2(note.contains(form) && note.contains(form.toPercentEncoding()), note.constData());
    QVERIFY2(!note.contains(leakedJobPart()), note.constData());

    QFile capture(m_cli->path(u"capture"_s));
    QVERIFY(capture.open(QIODevice::WriteOnly));
    for (int i = 0; i < 20; ++i) {
        const QByteArray number = QByteArray::number(10 + i);
        const QByteArray client = i == 0 ? "1" : "2";
        capture.write(QByteArray("17672256" + number + ".000000 [0 10.0.0." + client + ":5000] \"SET\" \""
            + leakedJobKey() + "\" \"" + jobToken() + client + "\" \"NX\" \"PX\" \"600000\"\n"));
    }
    capture.close();
    const CliResult traced
        = run("trace " + form + " --json --in " + pathOf("capture") + " --out " + pathOf("trace.html"));
    QVERIFY2(traced.out.contains(leakedJobKey()), traced.err.constData());
    QVERIFY(run("trace " + form + " --commands --in " + pathOf("capture")).out.contains("10.0.0.2:5000  SET"));
    const QByteArray page = contentsOf("trace.html");
    QVERIFY2(page.contains(form) && !page.contains(leakedJobPart()), page.constData());
}

void CliLeaksTest::aShortFormNamesOneKeyInEveryCommand()
{
    ask("SET " + leakedJobKey() + ' ' + jobToken() + " PX 600000");
    ask("SET " + neighborJobKey() + " 9f86d081884c7d659a2feaa0c55ad015 PX 600000");
    const QByteArray form = shortKeyText(leakedJobKey()).toUtf8();
    const QByteArrayList lines { "show --json KEY", "show --json --key KEY", "list --json KEY",
        "list --json --match KEY", "list --json --filter KEY", "list --json --filter key==KEY",
        "diagnose --json --no-trace --duration 1s KEY", "families --mark KEY lock",
        "alerts silence KEY --for 1h --reason test", "extend KEY --json --ttl 10m --token " + jobToken(),
        "force-release KEY --json --any-token --yes --reason test --watch-after 0" };
    for (QByteArray line : lines) {
        const CliResult result = run(line.replace("KEY", form));
        const QByteArray said = result.out + result.err;
        QVERIFY2(
            result.status == 0 && said.contains(leakedJobKey()) && !said.contains(neighborJobKey()), said.constData());
    }

    // Only the neighbor is left.
    QCOMPARE(run("wait " + form).status, 0);
    QVERIFY(run("show " + form).status != 0);
    QVERIFY(run("release " + form + " --token " + jobToken()).status != 0);
    QCOMPARE(run("acquire " + form + " --ttl 60s").status, 2);
    QCOMPARE(ask("KEYS lock:*"), neighborJobKey());

    QCOMPARE(run("force-release --any-token --yes --reason test --watch-after 0 " + neighborJobKey()).status, 0);
    const QByteArray audited = run("audit --json --key " + form).out;
    QVERIFY2(audited.contains(leakedJobKey()) && !audited.contains(neighborJobKey()), audited.constData());
}

void CliLeaksTest::aShortNumberHasNoStoredOrSentFingerprint()
{
    putOld("lock:yanzhengma:1", "730419");
    ask("SET lock:otp:bob web-3:593017 PX 600000");
    const auto recorder = m_cli->start(words("record --alerts"));
    QTRY_VERIFY_WITH_TIMEOUT(
        contentsOf("short").contains("yanzhengma") && contentsOf("short").contains("web-3"), 30'000);
    for (const QList<QJsonObject> alerts = told(); const QJsonObject& alert : alerts) {
        QVERIFY(alert[u"mend"].isNull());
        QVERIFY(alert[u"diagnose"].toString().startsWith(u"lockscope-cli diagnose"));
    }

    const CliResult diagnosis
        = run("diagnose lock:yanzhengma:1 --no-trace --duration 1s --json --out " + pathOf("r.json"));
    const QString release = diagnosis.json()[u"problems"][0][u"next"][0][u"command"].toString();
    QCOMPARE(paste(release + u" --yes --watch-after 0").status, 0);
    QCOMPARE(ask("EXISTS lock:yanzhengma:1"), "0");
    QCOMPARE(run("restore 1 --yes --reason test").status, 0);
    QCOMPARE(ask("GET lock:yanzhengma:1"), "730419");
    QTRY_VERIFY_WITH_TIMEOUT(contentsOf("short").contains("\"restore\""), 30'000);
    stop(*recorder);

    const QByteArray listed = run("history --json").out + run("history").out + run("audit --json").out;
    for (const QByteArray& secret :
        { tokenFingerprint("730419").toLatin1(), tokenFingerprint("web-3:593017").toLatin1(), QByteArray("593017") }) {
        QVERIFY2(!listed.contains(secret), listed.constData());
        QCOMPARE(SecretSearch(secret).inFolder(m_cli->path({})), QString());
    }

    const QJsonObject ofHost = run("history --json --holder web-3").lines().constLast();
    QCOMPARE(ofHost[u"key"].toString(), u"lock:otp:bob");
    QVERIFY(ofHost[u"token_fingerprint"].isNull());
    QVERIFY(run("history --holder 730419").err.contains("four to eight digits"));
}

void CliLeaksTest::anAlertWithoutFingerprintOutlivesARestart()
{
    ask("SET lock:export 4242 PX 600000");
    auto recorder = m_cli->startWithProgress(words("record --alerts"));
    QVERIFY(CliFixture::waitUntilSaved(*recorder, "hook run firing"));
    QTRY_VERIFY(!told().isEmpty());
    stop(*recorder);

    // The alert about the second lock shows that the rule has been evaluated again.
    recorder = m_cli->startWithProgress(words("record --alerts"));
    QVERIFY(CliFixture::waitUntilWatching(*recorder));
    ask("SET lock:import web-3:4211 PX 600000");
    QTRY_VERIFY_WITH_TIMEOUT(contentsOf("short").contains("lock:import"), 30'000);
    stop(*recorder);

    QSet<QString> ids;
    for (const QList<QJsonObject> alerts = told(); const QJsonObject& alert : alerts) {
        QCOMPARE(alert[u"state"].toString(), u"firing");
        if (alert[u"keys"][0].toString() == u"lock:export")
            ids += alert[u"id"].toString();
    }
    QCOMPARE(ids.size(), 1);
}

void CliLeaksTest::aPasswordCommandIsOnlyOnStandardOutput()
{
    const ProgramHome home;
    const QByteArray session = "Qm9ndXNTZXNzaW9uS2V5";
    const QStringList login { u"--password-command"_s,
        u"env SESSION=%1 cat %2"_s.arg(QString::fromLatin1(session), home.vault("sesame")) };
    putOld("lock:orders", jobToken());
    ask("CONFIG SET requirepass sesame");

    for (const char* name : { "report.json", "report.html", "report.md" }) {
        const CliResult result = m_cli->run(words("diagnose --no-trace --duration 1s --out " + pathOf(name)) + login);
        QVERIFY2(result.out.contains(session), result.out.constData());
        QVERIFY2(contentsOf(name).contains("add it with --password-command"), contentsOf(name).constData());
    }

    const auto recorder = m_cli->start(words("record --alerts") + login);
    QTRY_VERIFY_WITH_TIMEOUT(!told("whole").isEmpty(), 30'000);
    QVERIFY(told("whole").constFirst()[u"evidence"].toString().contains(u"add it with --password-command"));
    CliResult recorded;
    stop(*recorder, &recorded);
    QVERIFY(!recorded.out.contains(session) && !m_cli->run(words("alerts") + login).out.contains(session));
    QCOMPARE(SecretSearch(session).inFolder(m_cli->path({})), QString());
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CliLeaksTest)
#include "tst_clileaks.moc"
