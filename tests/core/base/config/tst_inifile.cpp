// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/inifile.h"

#include "base/files/textfile.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QRandomGenerator>
#include <QSettings>
#include <QTemporaryDir>

using namespace lockscope;

namespace {

const QString name = QStringLiteral("table/views");

/// Texts that need every kind of escape.
QString randomText(QRandomGenerator& random)
{
    static const QString letters = QStringLiteral("aF1@ ,;=\"\\\n\t%()[]#\u00FC\u5355\U0001F511\u0001\u007F");
    QString text;
    for (int i = random.bounded(12); i > 0; --i)
        text += letters[random.bounded(letters.size())];
    return text.isValidUtf16() ? text : QString();
}

QVariant randomValue(QRandomGenerator& random)
{
    switch (random.bounded(4)) {
    case 0: {
        QByteArray bytes;
        for (int i = random.bounded(12); i > 0; --i)
            bytes += char(random.bounded(256));
        return bytes;
    }
    case 1:
        return QStringList { randomText(random), randomText(random), randomText(random) };
    case 2:
        return random.bounded(2) == 0;
    default:
        return randomText(random);
    }
}

/// As Settings reads it.
QVariant converted(QVariant value, const QVariant& like)
{
    return value.isValid() && value.convert(like.metaType()) ? value : QVariant(like.metaType());
}

} // namespace

class IniFileTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsWhatQtWrites();
    void qtReadsWhatItWrites();
    void leavesTheRestAsItIs();
    void namesMayBeInAnyCase();
    void tellsTheLines();
};

void IniFileTest::readsWhatQtWrites()
{
    const quint32 seed = testSeed();
    QRandomGenerator random(seed);
    const QTemporaryDir folder;
    for (int i = 0; i < 300; ++i) {
        const QString path = folder.filePath(QString::number(i));
        const QVariant value = randomValue(random);
        {
            QSettings settings(path, QSettings::IniFormat);
            settings.setValue(name, value);
        }
        const Result<QByteArray> text = readText(path, 10'000);
        VERIFY_RESULT(text);
        const QVariant read = converted(IniFile(*text).value(name), value);
        QVERIFY2(read == value, qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(QString::fromUtf8(*text))));
    }
}

void IniFileTest::qtReadsWhatItWrites()
{
    const quint32 seed = testSeed();
    QRandomGenerator random(seed);
    const QTemporaryDir folder;
    for (int i = 0; i < 300; ++i) {
        const QVariant value = randomValue(random);
        IniFile ini("[table]\nviews=before\n\n[ui]\ntheme=dark\n");
        ini.setValue(name, value);
        QFile file(folder.filePath(QString::number(i)));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(ini.text()) > 0);
        file.close();
        const QSettings settings(file.fileName(), QSettings::IniFormat);
        const QVariant read = converted(settings.value(name), value);
        QVERIFY2(read == value, qPrintable(QStringLiteral("seed %1: %2").arg(seed).arg(QString::fromUtf8(ini.text()))));
        QCOMPARE(settings.value(QStringLiteral("ui/theme")).toString(), QStringLiteral("dark"));
    }
}

void IniFileTest::leavesTheRestAsItIs()
{
    IniFile ini(
        "; by Ada\n[safety]\nmaximum-locks-per-act = 5 # careful\n\n[later]\nnew=@Rect(1 2 3 4)\n[ui]\ntheme=dark\n");
    ini.setValue(QStringLiteral("ui/theme"), QStringLiteral("light"));
    ini.setValue(QStringLiteral("safety/other"), 7);
    ini.setValue(QStringLiteral("window/geometry"), QByteArray("\x01z"));
    QCOMPARE(ini.text(),
        QByteArray("; by Ada\n[safety]\nmaximum-locks-per-act = 5 # careful\nother=7\n\n[later]\nnew=@Rect(1 2 3 4)\n"
                   "[ui]\ntheme=light\n\n[window]\ngeometry=@ByteArray(\\x1z)\n"));
    QCOMPARE(IniFile(ini.text()).value(QStringLiteral("window/geometry")).toByteArray(), QByteArray("\x01z"));
    QCOMPARE(IniFile().text(), QByteArray());
}

void IniFileTest::namesMayBeInAnyCase()
{
    const IniFile ini("[Safety]\nMaximum=5\n[safety]\nmaximum=6\n[UI]\nTheme=dark\n");
    QCOMPARE(ini.value(QStringLiteral("safety/maximum")).toInt(), 6); // the exact name goes first
    QCOMPARE(ini.value(QStringLiteral("ui/theme")).toString(), QStringLiteral("dark"));
    QVERIFY(!ini.value(QStringLiteral("ui/other")).isValid());
}

void IniFileTest::tellsTheLines()
{
    const IniFile ini("[a]\n\n# x = 1\nx = \"y\" # why\n");
    QCOMPARE(ini.entries().size(), 1);
    QCOMPARE(ini.entries().first().line, 4);
    QCOMPARE(ini.entries().first().name, QStringLiteral("a/x"));
    QCOMPARE(ini.entries().first().value, QByteArray("\"y\" # why"));
}

QTEST_GUILESS_MAIN(IniFileTest)
#include "tst_inifile.moc"
