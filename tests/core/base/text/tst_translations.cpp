// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/datasize.h"
#include "base/text/translations.h"
#include "support/testsupport.h"

#include <QCoreApplication>
#include <QDir>
#include <QResource>

#include <array>

using namespace lockscope;

class TranslationsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theEnvironmentChoosesTheLanguage();
    void textsAreTranslated_data();
    void textsAreTranslated();
    void locksAreCounted_data();
    void locksAreCounted();
    void sizesFollowTheLanguage();
    void resourcesHaveNoDate();
};

static QString permissionTitle(const QLocale& locale)
{
    int argc = 1;
    char name[] = "tst";
    char* argv[] = { name, nullptr };
    QCoreApplication application(argc, argv);
    installTranslations(application, locale);
    return errorTitle(ErrorKind::Permission);
}

/// With one, every checkout would give another program.
void TranslationsTest::resourcesHaveNoDate()
{
    int files = 0;
    for (const char* folder : { ":/i18n", ":/families", ":/doctor" }) {
        for (const QFileInfo& file : QDir(QString::fromLatin1(folder)).entryInfoList(QDir::Files)) {
            QVERIFY2(!QResource(file.filePath()).lastModified().isValid(), qPrintable(file.filePath()));
            ++files;
        }
    }
    QVERIFY(files >= 4);
}

void TranslationsTest::theEnvironmentChoosesTheLanguage()
{
    qputenv("LOCKSCOPE_LANGUAGE", "zh_CN");
    QCOMPARE(chosenLocale(), QLocale(QLocale::Chinese, QLocale::China));
    qputenv("LOCKSCOPE_LANGUAGE", "");
    QCOMPARE(chosenLocale(), QLocale::system());
}

void TranslationsTest::textsAreTranslated_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<bool>("translated");
    QTest::newRow("English") << QStringLiteral("en_GB") << false;
    QTest::newRow("Chinese") << QStringLiteral("zh_CN") << true;
    QTest::newRow("no translation here") << QStringLiteral("fi_FI") << false;
    QTest::newRow("C") << QStringLiteral("C") << false;
}

void TranslationsTest::textsAreTranslated()
{
    QFETCH(QString, language);
    QFETCH(bool, translated);
    const QString title = permissionTitle(QLocale(language));
    QVERIFY(!title.isEmpty());
    QCOMPARE(title != errorTitle(ErrorKind::Permission), translated); // without translators: the source text
}

void TranslationsTest::locksAreCounted_data()
{
    QTest::addColumn<QString>("language");
    QTest::addColumn<int>("count");
    QTest::addColumn<QString>("text");
    QTest::newRow("none") << QStringLiteral("en_GB") << 0 << QStringLiteral("0 locks");
    QTest::newRow("one") << QStringLiteral("en_GB") << 1 << QStringLiteral("1 lock");
    QTest::newRow("many") << QStringLiteral("en_GB") << 49 << QStringLiteral("49 locks");
    QTest::newRow("C") << QStringLiteral("C") << 1 << QStringLiteral("1 lock");
    QTest::newRow("Chinese") << QStringLiteral("zh_CN") << 49 << QString::fromUtf8("49 个锁");
}

void TranslationsTest::locksAreCounted()
{
    QFETCH(QString, language);
    QFETCH(int, count);
    int argc = 1;
    char name[] = "tst";
    char* argv[] = { name, nullptr };
    QCoreApplication application(argc, argv);
    installTranslations(application, QLocale(language));
    QTEST(QCoreApplication::translate("lockscope::FilterBar", "%Ln locks", nullptr, count), "text");
}

void TranslationsTest::sizesFollowTheLanguage()
{
    for (const QLocale::Language language : { QLocale::Chinese, QLocale::English }) {
        int argc = 1;
        QByteArray name("tst");
        std::array<char*, 2> argv { name.data(), nullptr };
        QCoreApplication application(argc, argv.data());
        installTranslations(application, QLocale(language));
        for (const QString& size : { QLocale().formattedDataSize(0), dataSizeText(0) })
            QVERIFY2(size.contains(QStringLiteral("byte")) == (language == QLocale::English), qPrintable(size));
        QCOMPARE(dataSizeText(1'500'000), QStringLiteral("1.5 MB"));
    }
}

QTEST_APPLESS_MAIN(TranslationsTest)
#include "tst_translations.moc"
