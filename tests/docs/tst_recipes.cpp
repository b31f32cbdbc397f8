// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

#include <QDateTime>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

using namespace lockscope;

namespace {

/// A job of the page: its heading, and the lines to copy.
struct Recipe {
    QString job;
    QStringList lines;
};

QList<Recipe> readRecipes()
{
    QFile page(sourceDir("/docs/recipes.md"));
    QList<Recipe> recipes;
    if (!page.open(QIODevice::ReadOnly))
        return recipes;
    bool isInBlock = false;
    for (const QString& line : QString::fromUtf8(page.readAll()).split(u'\n')) {
        if (line.startsWith(QLatin1StringView("## ")))
            recipes.append({ line.mid(3), {} });
        else if (line.startsWith(QLatin1StringView("```")))
            isInBlock = !isInBlock;
        else if (isInBlock && !recipes.isEmpty())
            recipes.last().lines += line;
    }
    return recipes;
}

/// What each of them prints, in this order.
const QHash<QString, QList<QByteArray>>& expectedTexts()
{
    static const QHash<QString, QList<QByteArray>> texts {
        { QStringLiteral("Find the holder of a lock"),
            { "Token        web-3:2231:", "Decoded      host web-3", "MONITOR", "lock:orders:42" } },
        { QStringLiteral("Find stuck locks"),
            { "TTL: none", "lock:orders:42", "lock:forever", "KEY\tOWNER\tHELD\nlock:forever\t" } },
        { QStringLiteral("Run one backup at a time"), { "backed up\n", "backed up\n", "backed up\n" } },
        { QStringLiteral("Report long-held locks from cron"), {} },
        { QStringLiteral("Check renewals"), { "lock:orders:42\t0", "STATE", "\tfound" } },
        { QStringLiteral("Find out why a lock was lost"), { "lock:orders:42", "web-3", "lock:orders:42" } },
        { QStringLiteral("Get lock usage statistics"), { "lock:orders:42", "web-3" } },
    };
    return texts;
}

} // namespace

/// The recipes of the manual, as an operator copies them, on a real server.
class RecipesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void jobsOfThreeLines();
    void workAsTheyStand_data();
    void workAsTheyStand();
    void theCronJobIsQuietForAHealthyServer();

private:
    void prepare();
    void write(const QString& name, const QByteArray& text);
    std::unique_ptr<CliFixture> m_cli;
};

void RecipesTest::write(const QString& name, const QByteArray& text)
{
    QFile file(m_cli->path(name));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    QVERIFY(file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner));
}

void RecipesTest::initTestCase()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    const QString programs = QFileInfo(cliPath()).path();
    m_cli->setEnvironment(QStringLiteral("PATH"), programs + QLatin1Char(':') + qEnvironmentVariable("PATH"));
    write(QStringLiteral("backup.sh"), "#!/bin/sh\necho backed up\n");
}

void RecipesTest::prepare()
{
    const auto minutesAgo
        = [](int minutes) { return QByteArray::number(QDateTime::currentMSecsSinceEpoch() - minutes * 60'000 - 1000); };
    m_cli->ask({ "FLUSHALL" });
    m_cli->ask({ "SET", "lock:orders:42", "web-3:2231:" + minutesAgo(20), "PX", "3600000" });
    m_cli->ask({ "SET", "lock:orders:43", "web-3:2231:" + QByteArray::number(QDateTime::currentMSecsSinceEpoch()), "PX",
        "3600000" });
    m_cli->ask({ "SET", "lock:forever", "web-7:99:" + minutesAgo(19) });
    m_cli->ask({ "SET", "lock:billing:7", "web-31:5:" + QByteArray::number(QDateTime::currentMSecsSinceEpoch()), "PX",
        "3600000" });
}

void RecipesTest::jobsOfThreeLines()
{
    const QList<Recipe> recipes = readRecipes();
    QCOMPARE(recipes.size(), expectedTexts().size());
    for (const Recipe& recipe : recipes) {
        QCOMPARE(recipe.lines.size(), 3);
        QVERIFY2(expectedTexts().contains(recipe.job), qPrintable(recipe.job));
    }
}

void RecipesTest::workAsTheyStand_data()
{
    QTest::addColumn<QString>("job");
    QTest::addColumn<QStringList>("lines");
    for (const Recipe& recipe : readRecipes()) {
        if (!recipe.job.endsWith(u"cron")) // its recorder keeps running
            QTest::newRow(qPrintable(recipe.job)) << recipe.job << recipe.lines;
    }
}

void RecipesTest::workAsTheyStand()
{
    QFETCH(const QString, job);
    QFETCH(const QStringList, lines);
    if (lines.join(u' ').contains(u"jq "))
        SKIP_WITHOUT(QStringLiteral("jq"));
    prepare();
    // Nobody has to sit through half a minute of watching here.
    static const QRegularExpression watching(QStringLiteral("--duration \\d+s"));
    const QString script
        = lines.join(QStringLiteral(" || exit\n")).replace(watching, QStringLiteral("--duration 1s")) + u'\n';
    QProcess shell;
    shell.setProcessEnvironment(m_cli->environment());
    shell.setWorkingDirectory(QFileInfo(m_cli->auditFile()).path());
    shell.start(QStringLiteral("/bin/sh"), { QStringLiteral("-c"), script });
    const CliResult result = CliFixture::finish(shell);
    QVERIFY2(result.status == 0, QByteArray(result.err + result.out).constData());
    qsizetype from = 0;
    for (const QByteArray& text : expectedTexts().value(job)) {
        from = result.out.indexOf(text, from);
        QVERIFY2(from >= 0, QByteArray(text + " is not in its place in:\n" + result.out + result.err).constData());
        from += text.size();
    }
}

void RecipesTest::theCronJobIsQuietForAHealthyServer()
{
    const QList<Recipe> recipes = readRecipes();
    const auto cron = std::ranges::find_if(recipes, [](const Recipe& recipe) { return recipe.job.endsWith(u"cron"); });
    QVERIFY(cron != recipes.end());
    const auto start = [this](const QString& line, const QProcessEnvironment& environment) {
        auto shell = std::make_unique<QProcess>();
        shell->setProcessEnvironment(environment);
        shell->setWorkingDirectory(m_cli->path({}));
        shell->start(QStringLiteral("/bin/sh"), { QStringLiteral("-c"), line });
        return shell;
    };
    const auto mail = [&] {
        const CliResult result = CliFixture::finish(*start(cron->lines.last(), m_cli->environment()));
        return QByteArray(result.out + result.err);
    };

    for (const bool isHealthy : { true, false }) {
        prepare();
        if (isHealthy)
            m_cli->ask({ "DEL", "lock:orders:42", "lock:forever" });
        m_cli->ask({ "SET", "lock:of:unknown:age", "8c1c2d1e9a7b4c38b1d6e4f2a9c07722", "EX", "600" });
        m_cli->setEnvironment(QStringLiteral("XDG_DATA_HOME"), m_cli->path(QString::number(int(isHealthy))));
        QVERIFY(mail().contains("CANNOT TELL"));

        const auto recorder
            = start(cron->lines.at(0) + QStringLiteral(" && exec ") + cron->lines.at(1), m_cli->progressEnvironment());
        QVERIFY(CliFixture::waitUntilRecorded(*recorder));
        const auto isExpected
            = [&](const QByteArray& text) { return isHealthy ? text.isEmpty() : text.contains("lock:orders:42"); };
        QVERIFY2(QTest::qWaitFor([&] { return isExpected(mail()); }, leastPatienceMs), mail().constData());
        recorder->terminate();
        QVERIFY(recorder->waitForFinished());
    }
}

QTEST_GUILESS_MAIN(RecipesTest)
#include "tst_recipes.moc"
