// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedbytes.h"
#include "base/config/typedduration.h"
#include "base/config/typedmoment.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/shellword.h"
#include "connections/suggestedcommand.h"
#include "families/familyregistry.h"
#include "locks/names/secretname.h"
#include "support/awkwardbytes.h"
#include "support/buildpaths.h"
#include "support/familyfixture.h"
#include "support/realshell.h"
#include "support/testprograms.h"
#include "support/testseed.h"
#include "table/filterterms.h"

#include <QDir>
#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>

namespace lockscope {

/// What Lockscope prints can be pasted into a shell, and then names the same lock, holder or time.
class CliPasteBackTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void quotedWordsSurviveEveryShell();
    void locksOfEveryFamily_data();
    void locksOfEveryFamily();
    void historyAndAuditTakeTheirOwnOutput();
    void passwordsInUrlsAreMasked();
    void printedTimes();

private:
    CliResult shell(const QString& script, const QString& name = {})
    {
        return runInShell(m_cli, cliPath(), name.isEmpty() ? randomShell() : name, script);
    }
    QString randomShell()
    {
        const QString name = m_shells[m_random.bounded(int(m_shells.size()))];
        return QStandardPaths::findExecutable(name).isEmpty() ? m_shells.first() : name;
    }
    /// The command, with each `{}` replaced by the next word in quotes.
    [[nodiscard]] static QString line(const char* command, const QByteArrayList& words);
    /// Runs the case with awkward bytes in the lock's name, if its family allows that. Returns the lock's key.
    QByteArray hold(const FamilyCase& example, const QByteArray& key, bool isAwkward);
    [[nodiscard]] static QByteArray bytesOf(const QJsonObject& json, const QString& name)
    {
        return json[name].toString().toUtf8()
            + QByteArray::fromBase64(json[name + QStringLiteral("_base64")].toString().toLatin1());
    }

    const QStringList m_shells { QStringLiteral("sh"), QStringLiteral("bash"), QStringLiteral("zsh"),
        QStringLiteral("fish") };
    QRandomGenerator m_random { testSeed() };
    CliFixture m_cli { cliPath() };
    QHash<QByteArray, FamilyCase> m_examples; // by family
};

QString CliPasteBackTest::line(const char* command, const QByteArrayList& words)
{
    const QStringList parts = QString::fromLatin1(command).split(QStringLiteral("{}"));
    QString text = QStringLiteral("lockscope-cli ") + parts.first();
    for (qsizetype i = 1; i < parts.size(); ++i)
        text += shellWord(words[i - 1]) + parts[i];
    return text + u'\n';
}

void CliPasteBackTest::quotedWordsSurviveEveryShell()
{
    QByteArrayList words { "", "=ls", "%self", "~", "a\\" };
    for (int i = 0; i < 500; ++i)
        words += escapedText(awkwardBytes(m_random)).toUtf8();
    QString script = QStringLiteral("printf '%s\\n'");
    for (const QByteArray& word : std::as_const(words))
        script += u' ' + shellWord(word);
    for (int i = 0; i < 2000; ++i) {
        const QByteArray bytes = awkwardBytes(m_random);
        QCOMPARE(bytesOfEscaped(escapedText(bytes).toUtf8()), bytes);
    }
    for (const QString& name : m_shells) {
        SKIP_WITHOUT(name);
        QCOMPARE(shell(script, name).out.chopped(1).split('\n'), words);
    }
}

QByteArray CliPasteBackTest::hold(const FamilyCase& example, const QByteArray& key, bool isAwkward)
{
    static const QRegularExpression word(QStringLiteral("[A-Za-z0-9]+"));
    QByteArray part = key;
    for (const QRegularExpressionMatch& match : word.globalMatch(QString::fromLatin1(key)))
        part = match.capturedEnd() == key.size() ? key : key.first(match.capturedEnd());
    const QByteArray prefix = m_random.bounded(4) == 0 ? "-" : "";
    const QByteArray renamed = isAwkward ? QByteArray(prefix + part + awkwardBytes(m_random)) : part;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    m_cli.ask({ "FLUSHALL" });
    for (QByteArrayList command : example.commands) {
        for (qsizetype i = 1; i < command.size(); ++i)
            command[i] = withTimes(command[i], nowMs).replace(part, renamed);
        m_cli.ask(command);
    }
    const QByteArray held = withTimes(key, nowMs).replace(part, renamed);
    m_cli.ask({ "PEXPIRE", held, "600000", "XX" });
    return held;
}

void CliPasteBackTest::locksOfEveryFamily_data()
{
    QTest::addColumn<QByteArray>("family");
    const QDir folder(sourceDir("/tests/core/families/fixtures"));
    for (const QFileInfo& entry : folder.entryInfoList(QDir::Files, QDir::Name)) {
        QFile file(entry.filePath());
        QVERIFY(file.open(QIODevice::ReadOnly));
        const FixtureFile fixture = parseFixture(entry.fileName(), file.readAll());
        for (const FamilyCase& whole : fixture.cases) {
            for (const ExpectedLock& lock : whole.locks) {
                FamilyCase example = whole;
                example.locks = { lock };
                if (!m_examples.contains(lock.family))
                    m_examples.insert(lock.family, example);
            }
        }
    }
    for (const QByteArray& family : FamilyRegistry::instance().names())
        QTest::newRow(family.constData()) << family;
}

void CliPasteBackTest::locksOfEveryFamily()
{
    QFETCH(const QByteArray, family);
    QVERIFY2(m_examples.contains(family), "every family needs a fixture");
    const FamilyCase example = m_examples.value(family);
    QByteArray key;
    QByteArrayList printed; // key and token
    for (const bool isAwkward : { true, false }) {
        key = hold(example, example.locks.first().key, isAwkward);
        SuggestedCommand list("list");
        list.match(literalPattern(key)).option("filter", exactKeyTerm(key).toUtf8()).flag("possible");
        printed = shell(list.option("columns", "key,token").flag("quiet").text({})).out.split('\n').first().split('\t');
        if (printed.size() == 2)
            break;
    }
    QVERIFY2(printed.size() == 2, qPrintable(escapedText(key)));
    const QString show = SuggestedCommand("show").key(key).flag("json").text({}) + u'\n';
    const QByteArray pastedKey = m_random.bounded(2) == 0 ? printed[0] : displayText(key, 20).toUtf8();
    const CliResult shown = shell(show + line("show --json -- {}", { pastedKey }));
    QVERIFY2(shown.lines().size() == 2, qPrintable(show + QString::fromUtf8(pastedKey + shown.err)));
    for (const QJsonObject& lock : shown.lines())
        QVERIFY2(bytesOf(lock, QStringLiteral("key")) == key && lock[u"exists"].toBool(), pastedKey.constData());
    const QByteArray token = bytesOf(shown.lines().constFirst(), QStringLiteral("token"));
    if (token.isEmpty())
        return; // the family keeps no holder
    QByteArrayList forms { printed[1], displayText(token, 24).toUtf8(), '#' + tokenFingerprint(token).toLatin1() };
    // An awkward name can turn the lock into a possible one, whose value the list withholds if it may be a secret.
    if (printed[1].isEmpty() && mayNameSecret(key))
        forms.first() = forms.last();
    const QString release
        = SuggestedCommand("force-release").key(key).option("expect-token", forms[m_random.bounded(3)]).text({});
    const CliResult planned = shell(release + QStringLiteral(" --dry-run --json"));
    QVERIFY2(planned.status == 0, qPrintable(release + QString::fromUtf8(planned.out + planned.err)));
}

void CliPasteBackTest::historyAndAuditTakeTheirOwnOutput()
{
    m_cli.ask({ "FLUSHALL" });
    const QByteArrayList keys { "lock:\xff\t[1]", "lock:App\\Jobs\\Mail", "lock:" + QByteArray(80, 'x') + "\x01:end" };
    for (const QByteArray& key : keys)
        m_cli.ask({ "SET", key, "worker\x01" + key.right(4), "PX", "600000" });
    const auto recorder = m_cli.start({ QStringLiteral("record") });
    QTRY_COMPARE_WITH_TIMEOUT(shell(line("history --json", {})).lines().size(), keys.size(), 30'000);
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
    for (const QByteArray& key : keys) {
        const QByteArray printed = displayText(key, 60).toUtf8();
        const QByteArray token = displayText(QByteArray("worker\x01" + key.right(4))).toUtf8();
        const CliResult held = shell(line("history {} --holder {} --json", { printed, token }));
        QVERIFY2(held.lines().size() == 1, printed.constData());
        QCOMPARE(bytesOf(held.lines().constFirst(), QStringLiteral("key")), key);
        QCOMPARE(shell(line("force-release {} --expect-token {} --reason test --yes", { printed, token })).status, 0);
        QVERIFY2(shell(line("audit --key {}", { printed })).out.contains("force_release"), printed.constData());
    }
}

void CliPasteBackTest::passwordsInUrlsAreMasked()
{
    m_cli.ask({ "FLUSHALL" });
    m_cli.ask({ "SET", "lock:https://bot:s3cret@git/x", R"({"owner":"amqp://app:s3cret@mq"})", "PX", "600000" });
    const QByteArrayList masked { "lock:https://bot:***@git/x", R"({"owner":"amqp://app:***@mq"})" };
    const CliResult all = shell(line("list", {}) + line("list --columns key,token,owner", {}) + line("show {}", masked)
        + line("show {} --note", masked) + line("force-release {} --expect-token {} --reason test --yes", masked)
        + line("audit", {}));
    QVERIFY2(!QByteArray(all.out + all.err).contains("s3cret"), QByteArray(all.out + all.err).constData());
    QVERIFY(all.out.contains(masked.join('\t')));
    QCOMPARE(m_cli.ask({ "DBSIZE" }), "0");
}

void CliPasteBackTest::printedTimes()
{
    const QDateTime now = QDateTime::currentDateTime();
    for (const qint64 agoMs : { 1LL, 400 * 86'400'000LL }) {
        const QDateTime at = now.addMSecs(-agoMs);
        const qint64 ms = at.toMSecsSinceEpoch();
        const QString toTheSecond = QStringLiteral("yyyy-MM-dd HH:mm:ss");
        QCOMPARE(typedMoment(rfc3339(at), now).value_or(0), ms); // JSON
        QCOMPARE(wallTimeText(typedMoment(wallTimeText(ms), now).value_or(0)), wallTimeText(ms)); // history, alerts
        const QString note = at.toUTC().toString(toTheSecond) + QStringLiteral(" UTC");
        QCOMPARE(typedMoment(note, now).value_or(0), ms / 1000 * 1000);
    }
    for (const qint64 ms : { 2500LL, 94'000LL, 3'660'000LL, 90'000'000LL }) {
        const QString printed = durationText(Milliseconds(ms));
        QCOMPARE(typedDuration(printed, Milliseconds(1)).value_or(Milliseconds(0)).count(), ms);
        QCOMPARE(typedMoment(printed, now).value_or(0), now.toMSecsSinceEpoch() - ms);
    }
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CliPasteBackTest)
#include "tst_clipasteback.moc"
