// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertrules.h"
#include "alerts/alertstate.h"
#include "support/savetrials.h"
#include "support/testfiles.h"

#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class TestAlertFile : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void shippedRulesAreOnFromTheStart();
    void ruleHasAFewLines();
    void filesAreReadAsPeopleSaveThem_data();
    void filesAreReadAsPeopleSaveThem();
    void shippedRuleIsChangedByItsName();
    void ownRuleKeepsItsMeaningUnderANewShippedName();
    void alternativesAreReported();
    void alertmanagerHookRepeatsByDefault();
    void onlyACurrentStateIsAnAllClear();
    void hookIsSplitWithoutAShell();
    void faultsHaveTheirLine_data();
    void faultsHaveTheirLine();
    void anErrorRejectsOnlyItsRule();
    void tooManyRulesAreOneError();
    void templateWorksWithoutItsHashes();
    void anyBytesAreReadOrFaulty();
    void stateAndSilencesAreSavedSafely();
    void blindSpotsAloneStoreTheCoverage();
};

namespace {

const AlertRule* ruleNamed(const AlertFileContents& contents, const char* name)
{
    for (const AlertRule& rule : contents.rules) {
        if (rule.name == QLatin1StringView(name))
            return &rule;
    }
    return nullptr;
}

} // namespace

void TestAlertFile::shippedRulesAreOnFromTheStart()
{
    const AlertFileContents contents = parseAlertFile({});
    QVERIFY(contents.faults.isEmpty());
    for (const char* name : { "held-long", "holder-gone", "renewals-missed", "waiters", "fence-back" })
        QVERIFY2(ruleNamed(contents, name) && ruleNamed(contents, name)->isOn, name);
}

void TestAlertFile::ownRuleKeepsItsMeaningUnderANewShippedName()
{
    const AlertFileContents own = parseAlertFile("[rule no-ttl]\nfilter = state:no_ttl\n");
    QCOMPARE(ruleNamed(own, "no-ttl")->condition, AlertCondition::Any);
    QCOMPARE(ruleNamed(own, "no-ttl")->wait, Milliseconds(0));
    const AlertFileContents tuned
        = parseAlertFile("[rule no-ttl]\ncondition = no-ttl\nfilter = lock:*\n[rule lease-expired]\nkeep = 1h\n");
    QCOMPARE(ruleNamed(tuned, "no-ttl")->wait, Milliseconds(4min));
    QCOMPARE(ruleNamed(tuned, "lease-expired")->condition, AlertCondition::LeaseExpired);

    const AlertFileContents latest
        = parseAlertFile("[rule failing]\nfilter = lock:*\n[rule trace-finding]\nkeep = 1h\n");
    QCOMPARE(ruleNamed(latest, "failing")->condition, AlertCondition::Any);
    QCOMPARE(ruleNamed(latest, "failing")->severity, AlertSeverity::Warning);
    QCOMPARE(ruleNamed(latest, "trace-finding")->condition, AlertCondition::TraceFinding);
    QCOMPARE(latest.doubts.size(), 1);
    QCOMPARE(parseAlertFile("[rule mine]\ncondition = failing\nfilter = lock:*\n").faults.size(), 1);

    // Version 0.5.0 allowed this many custom rules.
    QByteArray many;
    for (int i = 0; i < 194; ++i)
        many += "[rule r" + QByteArray::number(i) + "]\nfilter = lock:*\n";
    QVERIFY(parseAlertFile(many).faults.isEmpty());
}

void TestAlertFile::alternativesAreReported()
{
    const auto doubtedLine = [](const QByteArray& filter) {
        const AlertFileContents contents = parseAlertFile("[rule slow]\nfilter = " + filter + " held>1s\n");
        return contents.faults.isEmpty() ? contents.doubts.value(0).line : -1;
    };
    for (const char* filter : { "lock:invoice:* lock:orders:*", "lock:invoice:*,lock:orders:*", "a:*|b:*", "a:*;b:*",
             "lock:{invoice,orders}:*", "*:invoice *:orders", "key:=a key:=b", "lock:invoice lock:orders",
             "state:held state:no_ttl", "db==0 db==1", "holder:web-1,web-2" })
        QVERIFY2(doubtedLine(filter) == 2, filter);
    for (const char* filter : { "lock:* *:invoice:*", "lock:* lock:orders:*", "lock:* !lock:a:* !lock:b:*",
             "lock|orders|*", "{orders}:*", "orders invoice", "key==\"a:1,b:2\"", "state:no state:no_ttl" })
        QVERIFY2(doubtedLine(filter) == 0, filter);

    for (const char* filter : { "/^lock:a:.*/", "lock:a:.*", "lock:a:<id>", "lock:a:{id}", "lock:${order}", "lock:%s" })
        QVERIFY2(doubtedLine(filter) == 2, filter);
    for (const char* filter : { "lock.*", "/jobs/*/", "lock:{*}", "key:=\"lock:{id}\"" })
        QVERIFY2(doubtedLine(filter) == 0, filter);

    for (const char* filter : { "lock:a:* // note", "[lock:a:*]" })
        QVERIFY2(
            parseAlertFile(QByteArray("[rule slow]\nfilter = ") + filter + '\n').doubts.value(0).line == 2, filter);
}

void TestAlertFile::alertmanagerHookRepeatsByDefault()
{
    const auto repeatOf
        = [](const QByteArray& lines) { return parseAlertFile("[hook h]\n" + lines).hooks.value(0).repeat; };
    const QByteArray alertmanager = "command = /usr/share/lockscope/hooks/alertmanager http://127.0.0.1:9093\n";
    QCOMPARE(repeatOf(alertmanager), Milliseconds(30s));
    QCOMPARE(repeatOf(alertmanager + "repeat = 0\n"), Milliseconds(0));
    QCOMPARE(repeatOf("command = webhook http://127.0.0.1/alertmanager\n"), Milliseconds(0));
    QCOMPARE(repeatOf("command = mail\nrepeat = 4h\n"), Milliseconds(4h));
}

void TestAlertFile::onlyACurrentStateIsAnAllClear()
{
    AlertState state;
    state.isWatched = true;
    state.heartbeatMs = 10'000;
    state.savedMs = 1'700'000'000'000;
    const auto stateAfter
        = [&state](qint64 ms) { return presentNotices(state, state.savedMs + ms, {}).value(0).state; };
    QVERIFY(presentNotices(state, state.savedMs + 12'000, {}).isEmpty());
    QCOMPARE(stateAfter(30'000), NoticeState::CannotTell);
    QCOMPARE(stateAfter(-3'600'000), NoticeState::CannotTell);
    state.hasFailedSave = true;
    QCOMPARE(stateAfter(0), NoticeState::CannotTell);
}

void TestAlertFile::ruleHasAFewLines()
{
    const AlertFileContents contents = parseAlertFile("[rule slow]\nfilter = lock:invoice:* held>10m # too long\n"
                                                      "condition = waiters 50\nfor = 90s\nseverity = critical\n");
    QVERIFY2(contents.faults.isEmpty(), qPrintable(contents.faults.value(0).message));
    const AlertRule* rule = ruleNamed(contents, "slow");
    QVERIFY(rule);
    QCOMPARE(rule->filterText, QStringLiteral("lock:invoice:* held>10m"));
    QCOMPARE(rule->condition, AlertCondition::WaitersPile);
    QCOMPARE(rule->number, 50);
    QCOMPARE(rule->wait, Milliseconds(90s));
    QCOMPARE(rule->severity, AlertSeverity::Critical);
    QCOMPARE(rule->line, 1);
}

void TestAlertFile::filesAreReadAsPeopleSaveThem_data()
{
    QTest::addColumn<QByteArray>("text");
    const QByteArray plain = "[rule slow]\nfilter = \"orders:* held>10m\"\nfor = 5m\n";
    QTest::newRow("plain") << plain;
    QTest::newRow("mark, CRLF") << "\xEF\xBB\xBF" + QByteArray(plain).replace("\n", "\r\n");
    QTest::newRow("old Mac") << QByteArray(plain).replace("\n", "\r");
    QTest::newRow("tabs") << QByteArray("\t[rule slow]\n\tfilter\t=\torders:*\theld>10m\t\n\tfor\t=\t5m");
    QTest::newRow("smart quotes, hard blanks")
        << QByteArray("[rule\u00A0slow]\nFilter = \u201Corders:* held>10m\u201D\nfor\u00A0= 5\u00A0min\n");
    QTest::newRow("long words") << QByteArray("[Rule slow]\nFILTER=orders:* held>10m\nFor = 5 minutes\n");
    QByteArray wide("\xFF\xFE", 2);
    for (const char c : plain)
        wide += QByteArray(1, c) + '\0';
    QTest::newRow("UTF-16") << wide;
}

void TestAlertFile::filesAreReadAsPeopleSaveThem()
{
    QFETCH(QByteArray, text);
    const AlertFileContents contents = parseAlertFile(text);
    QVERIFY2(contents.faults.isEmpty(), qPrintable(contents.faults.value(0).message));
    const AlertRule* rule = ruleNamed(contents, "slow");
    QVERIFY(rule);
    QCOMPARE(rule->filterText, QStringLiteral("orders:* held>10m"));
    QCOMPARE(rule->wait, Milliseconds(5min));
}

void TestAlertFile::shippedRuleIsChangedByItsName()
{
    const AlertFileContents contents
        = parseAlertFile("[rule held-long]\nenabled = no\n[rule waiters]\ncondition = waiters 50\n");
    QVERIFY(contents.faults.isEmpty());
    QCOMPARE(contents.rules.size(), shippedAlertRules().size());
    QVERIFY(!ruleNamed(contents, "held-long")->isOn);
    QCOMPARE(ruleNamed(contents, "waiters")->number, 50);
    QCOMPARE(ruleNamed(contents, "waiters")->wait, Milliseconds(1min));
}

void TestAlertFile::hookIsSplitWithoutAShell()
{
    const AlertFileContents contents
        = parseAlertFile("[hook mail]\ncommand = /usr/bin/mail -s \"a lock; $HOME\" 'to \"me\"' ''\n"
                         "states = firing, resolved\nlimit = 30s\nseverity = critical\n");
    QVERIFY2(contents.faults.isEmpty(), qPrintable(contents.faults.value(0).message));
    const AlertHook hook = contents.hooks.value(0);
    QCOMPARE(hook.command,
        QStringList({ QStringLiteral("/usr/bin/mail"), QStringLiteral("-s"), QStringLiteral("a lock; $HOME"),
            QStringLiteral("to \"me\""), QString() }));
    QCOMPARE(hook.states, QList({ NoticeState::Firing, NoticeState::Resolved }));
    QCOMPARE(hook.limit, Milliseconds(30s));
}

void TestAlertFile::faultsHaveTheirLine_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<int>("line");
    QTest::addColumn<QString>("message");
    const auto row = [](const char* text, int line, const char* message) {
        QTest::newRow(text) << QByteArray(text) << line << QString::fromLatin1(message);
    };
    row("\n[rule]\n", 2, "[rule NAME] or [hook NAME]");
    row("filter = a\n", 1, "outside any section");
    row("[rule a]\nfilter = a\n[rule a]\nfilter = b\n", 3, "on line 1");
    row("[rule a]\nfiltr = a\n", 2, "did you mean 'filter'");
    row("[rule a]\nfilter = held>soon\n", 2, "expected a duration");
    row("[rule a]\nfilter = helt>5m\n", 2, "unknown field");
    row("[rule a]\nfilter = state:lost\n", 2, "expected one of");
    row("[rule a]\nfilter = stuck:silent\n", 2, "no_ttl");
    row("[rule a]\nfilter = a\nfor = ever\n", 3, "expected a duration");
    row("[rule a]\ncondition = held-lang\n", 2, "did you mean 'held-long'");
    row("[rule a]\ncondition = more-than\n", 2, "a number");
    row("[rule a]\nfilter = a\nseverity = bad\n", 3, "info, warning or critical");
    row("[rule a]\nfor = 5m\n", 1, "neither 'filter' nor 'condition'");
    row("[hook a]\nlimit = 5s\n", 1, "no 'command'");
    row("[rule a]\nfilter = a\nfilter = b\n", 3, "on line 2");
}

void TestAlertFile::faultsHaveTheirLine()
{
    QFETCH(QByteArray, text);
    QFETCH(int, line);
    QFETCH(QString, message);
    const AlertFileContents contents = parseAlertFile(text);
    QVERIFY(!contents.faults.isEmpty());
    QCOMPARE(contents.faults.first().line, line);
    QVERIFY2(contents.faults.first().message.contains(message), qPrintable(contents.faults.first().message));
}

void TestAlertFile::anErrorRejectsOnlyItsRule()
{
    const AlertFileContents contents
        = parseAlertFile("[rule a]\nfilter = held=>1s\n[rule empty]\n[rule two words]\nfilter = x\n"
                         "[rule good]\nfilter = x\n[rule waiters]\nenabled = no\nfor = soon\n");
    QVERIFY(contents.isUsable);
    QCOMPARE(contents.rejectedRules.join(u','), u"a,empty,two words,waiters");
    QVERIFY(ruleNamed(contents, "good") && !ruleNamed(contents, "a"));
    QVERIFY(ruleNamed(contents, "waiters")->isOn);
    QVERIFY(!parseAlertFile("[rule good]\nfilter = x\n[hook a]\n").isUsable);

    const AlertFileContents nameless = parseAlertFile("[rule good]\nfilter = x\n[rule]\nfilter = y\n");
    QVERIFY(nameless.isUsable && ruleNamed(nameless, "good"));
    QCOMPARE(nameless.rejectedRules.join(u','), u"[rule]");
}

void TestAlertFile::tooManyRulesAreOneError()
{
    QByteArray text;
    for (int i = 0; i < maximumAlertRules; ++i)
        text += "[rule r" + QByteArray::number(i) + "]\nfilter = x\n";
    const AlertFileContents contents = parseAlertFile(text);
    QCOMPARE(contents.faults.size(), 1);
    QCOMPARE(contents.rejectedRules.size(), parseAlertFile({}).rules.size());
}

void TestAlertFile::templateWorksWithoutItsHashes()
{
    QVERIFY(parseAlertFile(alertFileTemplate()).faults.isEmpty());
    QString text = QString::fromUtf8(alertFileTemplate());
    text.replace(QRegularExpression(QStringLiteral("^#(?! )"), QRegularExpression::MultilineOption), QString());
    const AlertFileContents contents = parseAlertFile(text.toUtf8());
    QVERIFY2(contents.faults.isEmpty(), qPrintable(contents.faults.value(0).message));
    QCOMPARE(contents.hooks.size(), 1);
    // This program is not installed, so the template must not name the folder of a package.
    QCOMPARE(contents.hooks.first().command.first(), QStringLiteral("PREFIX/share/lockscope/hooks/mail"));
    QVERIFY(contents.rules.size() > shippedAlertRules().size());
}

void TestAlertFile::anyBytesAreReadOrFaulty()
{
    QByteArray whole = alertFileTemplate();
    whole.replace("\n#", "\n");
    QRandomGenerator random(23);
    for (int i = 0; i < 3000; ++i) {
        QByteArray text = whole;
        for (int change = random.bounded(1, 8); change > 0; --change) {
            const qsizetype at = random.bounded(int(text.size()));
            if (random.bounded(2) > 0)
                text[at] = char(random.bounded(256));
            else
                text.remove(at, random.bounded(40));
        }
        const AlertFileContents contents = parseAlertFile(text);
        for (const AlertFileFault& fault : contents.faults)
            QVERIFY2(
                fault.line >= 1 && fault.line <= text.count('\n') + text.count('\r') + 1 && !fault.message.isEmpty(),
                text.constData());
        QVERIFY(contents.rules.size() >= shippedAlertRules().size());
    }
}

void TestAlertFile::stateAndSilencesAreSavedSafely()
{
    const QByteArray old = "{\"version\":1}\n";
    const QString text(400, u'x');
    VERIFY_SAVES_SAFELY(QStringLiteral("state.json"), old, [&text](const QString& path) {
        AlertState state;
        state.server = text;
        return saveAlertState({ path, {} }, state, "{}");
    });
    VERIFY_SAVES_SAFELY(QStringLiteral("silences.json"), old, [&text](const QString& path) {
        Silence silence;
        silence.reason = text;
        silence.untilMs = std::numeric_limits<qint64>::max() / 2;
        return addSilence({ {}, path }, silence);
    });
}

void TestAlertFile::blindSpotsAloneStoreTheCoverage()
{
    const QTemporaryDir folder;
    const AlertFiles files { folder.filePath(QStringLiteral("state.json")),
        folder.filePath(QStringLiteral("silences.json")) };
    for (const Coverage& coverage : { Coverage(), Coverage::complete() }) {
        AlertState state;
        state.savedMs = 1'800'000'000'000;
        state.remarks.coverage = coverage;
        QVERIFY(saveAlertState(files, state, "{}").has_value());
        QVERIFY(!fileContents(files.state).contains("partial"));

        const Result<AlertState> stored = readAlertState(files);
        QVERIFY(stored.has_value());
        QCOMPARE(stored->remarks.coverage.isComplete(), coverage.isComplete());
    }
}

QTEST_GUILESS_MAIN(TestAlertFile)
#include "tst_alertfile.moc"
