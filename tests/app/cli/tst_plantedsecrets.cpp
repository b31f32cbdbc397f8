// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"

#include <QDateTime>
#include <QDirIterator>
#include <QRegularExpression>
#include <QTest>
#include <QTimer>

#include <algorithm>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* plantedToken = "6778f1a2b3c4d";

struct PlantedSecret {
    QByteArray key;
    QByteArray code;
    QByteArray value;
};

/// Each form of a code under each of ten names.
QList<PlantedSecret> plantedSecrets()
{
    const QDateTime now = QDateTime::currentDateTimeUtc().addSecs(-5);
    const QByteArray ms = QByteArray::number(now.toMSecsSinceEpoch());
    const QByteArrayList forms { "CODE", "\"CODE\"", "s:6:\"CODE\";", "CODE_" + ms, ms + ":CODE",
        "CODE|" + ms.chopped(3), now.toString(Qt::ISODate).toLatin1() + "|CODE", "bob@example.com:CODE", "ann:CODE",
        R"({"owner":"ann","code":"CODE"})" };

    QList<PlantedSecret> secrets;
    for (const char* name : { "lock:otp", "sms:lock", "lock:password", "lock:pin", "mutex:totp", "lock:verify:code",
             "login:code:lock", "lock:2fa", "captcha:lock", "sms:limit" }) {
        for (QByteArray form : forms) {
            const QByteArray code = QByteArray::number(293'017 + 6911 * secrets.size());
            secrets.append(
                { name + QByteArray(":") + QByteArray::number(secrets.size()), code, form.replace("CODE", code) });
        }
    }
    return secrets;
}

/// The contents of each file in the fixture's folder, by name.
QMap<QString, QByteArray> plantedFiles(const CliFixture& cli)
{
    QMap<QString, QByteArray> contents;
    for (QDirIterator files(cli.path({}), QDir::Files, QDirIterator::Subdirectories); files.hasNext();) {
        const QString path = files.next();
        contents.insert(files.fileName(), fileContents(path));
    }
    return contents;
}

QStringList filesWithWord(const QMap<QString, QByteArray>& files, const QByteArray& word)
{
    // A measured number can have the same digits after a decimal point.
    const QRegularExpression whole(uR"((?<![0-9a-f.])%1(?![0-9a-f]))"_s.arg(QLatin1StringView(word)));
    QStringList names;
    for (const auto& [name, contents] : files.asKeyValueRange()) {
        if (contents.contains(word) && QString::fromLatin1(contents).contains(whole))
            names += name;
    }
    return names;
}

} // namespace

/// No command that only observes passes a short secret on, except those that print tokens.
class PlantedSecretsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noFileHasASecretOrItsFingerprint();

private:
    /// Keeps the event loop running, and saves the output unless the command prints tokens.
    static void observe(CliFixture& cli, const QString& line);
};

void PlantedSecretsTest::observe(CliFixture& cli, const QString& line)
{
    const auto process = cli.start(QString(line).replace(u'@', cli.path({}) + u'/').split(u' '));
    QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 120'000);
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 0 || result.status == 4, qPrintable(line + QString::fromUtf8(result.err)));

    static const QRegularExpression printsTokens(u"^(list(?! --at)|watch|families|show(?!.*--note))"_s);
    if (!line.contains(printsTokens))
        QVERIFY(writeFile(cli.path(QString(line).remove(u'@')), result.out + result.err));
}

void PlantedSecretsTest::noFileHasASecretOrItsFingerprint()
{
    CliFixture cli(cliPath());
    const QList<PlantedSecret> secrets = plantedSecrets();
    const auto plant = [&cli](const QByteArray& key, const QByteArray& value) {
        cli.ask({ "SET", key, value });
        cli.ask({ "RESTORE", key, "0", cli.ask({ "DUMP", key }), "REPLACE", "IDLETIME", "7200" });
    };
    for (const PlantedSecret& secret : secrets)
        plant(secret.key, secret.value);
    plant("lock:sms:sender", plantedToken);

    const auto recorder = cli.startWithProgress({ u"record"_s, u"--alerts"_s, u"--share"_s, cli.path(u"share"_s) });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    cli.ask({ "SET", "lock:otp:late", secrets.at(3).value, "EX", "600" });
    cli.ask({ "DEL", secrets.at(13).key });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));

    // Users keep asking for a new code.
    QTimer resend;
    resend.callOnTimeout([&cli, &secrets] {
        for (const PlantedSecret& secret : secrets)
            cli.ask({ "SET", secret.key, secret.value, "NX", "EX", "600" });
    });
    resend.start(250);

    for (const char* line : { "list --possible", "list --stuck", "show lock:otp:3", "show lock:otp:3 --note",
             "show lock:otp:2 --note", "watch --duration 1s --json", "families --preview", "discover --json",
             "doctor --json", "diagnose --duration 3s --yes --force --verbose --out @diagnosis.json",
             "diagnose --duration 3s --yes --force --json --out @diagnosis.html",
             "diagnose lock:otp:3 --duration 2s --yes --force --verbose --out @named.json",
             "trace --duration 2s --yes --force --verbose --out @trace.json",
             "trace --duration 2s --yes --force --json --out @trace.html",
             "trace lock:otp:0 --commands --duration 2s --yes --force", "history --json", "history --stats --by holder",
             "history --incidents --json", "history --json --recorder @share", "history --out @part.lockrec",
             "history --json --in @part.lockrec", "alerts --json", "alerts --rehearse --json",
             "alerts --json --recorder @share", "audit --json" })
        observe(cli, QString::fromLatin1(line));
    recorder->terminate();
    QVERIFY(recorder->waitForFinished());

    const QMap<QString, QByteArray> files = plantedFiles(cli);
    QStringList leaks;
    for (const PlantedSecret& secret : secrets) {
        const QStringList names
            = filesWithWord(files, secret.code) + filesWithWord(files, tokenFingerprint(secret.value).toLatin1());
        if (!names.isEmpty())
            leaks += QString::fromUtf8(secret.key + ' ' + secret.value + " in ") + names.join(u", "_s);
    }
    QVERIFY2(leaks.isEmpty(), qPrintable(leaks.mid(0, 12).join(u'\n')));

    // A recording is compressed, so only the output of `history` shows what it has.
    const QString ordinary = filesWithWord(files, tokenFingerprint(plantedToken).toLatin1()).join(u' ');
    for (const char* name : { ".ages.json", "history", "diagnosis.json" })
        QVERIFY2(ordinary.contains(QLatin1StringView(name)), qPrintable(ordinary));
    QCOMPARE(cli.run({ u"history"_s, u"--json"_s, u"--holder"_s, QLatin1StringView(plantedToken) })
                 .out.count("lock:sms:sender"),
        1);
}

QTEST_GUILESS_MAIN(PlantedSecretsTest)
#include "tst_plantedsecrets.moc"
