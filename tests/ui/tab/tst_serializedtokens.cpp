// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "card/cardview.h"
#include "common/widgets/bytesview.h"
#include "lockdetails/lockdetailspanel.h"
#include "operations/forcereleasedialog.h"
#include "support/buildpaths.h"
#include "ui/livewindow.h"
#include "ui/onscreen.h"
#include "ui/shell/shellfixture.h"

#include <QClipboard>
#include <QLineEdit>

using namespace Qt::StringLiterals;

namespace lockscope {

/// The window shows the text of a serialized token, and acts on its bytes.
class SerializedTokensTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void textIsShownAndBytesAreUsed_data();
    void textIsShownAndBytesAreUsed();
};

void SerializedTokensTest::textIsShownAndBytesAreUsed_data()
{
    QTest::addColumn<QByteArray>("token");
    const QByteArray text = "7f9c2ba4e88f827d";
    QTest::newRow("pickle") << QByteArray(QByteArray::fromHex("80049514000000000000008c10") + text + "\x94.");
    QTest::newRow("php") << QByteArray("s:16:\"" + text + "\";");
    QTest::newRow("java") << QByteArray(QByteArray::fromHex("aced0005740010") + text);
    QTest::newRow("marshal") << QByteArray("\4\bI\"\x15" + text + "\6:\6EF");
}

void SerializedTokensTest::textIsShownAndBytesAreUsed()
{
    QFETCH(QByteArray, token);
    const QString text = u"7f9c2ba4e88f827d"_s;
    LiveWindow live(cliPath());
    live.host->shell.resize(1280, 720);
    live.hold("lock:import", token);
    QVERIFY(live.settle() && ShellFixture::select(live.window, "lock:import"));
    QCOMPARE(live.window->model()->index(0, int(LockColumn::Token)).data().toString(), text);
    QTRY_COMPARE(live.part<LockDetailsPanel>()->findChild<CardView*>()->card().fact(CardFact::Token).text, text);
    keepPicture(live.host->shell, u"serialized-token"_s);

    live.action(ActionId::CopyToken)->trigger();
    const QString copied = QGuiApplication::clipboard()->text();
    QVERIFY2(copied == redisCliQuoted(token) || copied.toUtf8() == token, qPrintable(copied));
    QVERIFY(live.cli.run({ u"show"_s, u"lock:import"_s }).out.contains(displayText(token).toUtf8()));

    live.action(ActionId::ForceRelease)->trigger();
    auto* dialog = live.part<ForceReleaseDialog>();
    QVERIFY(dialog);
    QTRY_VERIFY(dialog->review().allLooked());
    QCOMPARE(dialog->findChildren<BytesView*>().at(1)->toPlainText(), text);
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), u"worker crashed"_s);
    QTRY_VERIFY(buttonIn(*dialog, u"Force-release"_s)->isEnabled());
    buttonIn(*dialog, u"Force-release"_s)->click();
    QTRY_VERIFY(dialog->review().finished());
    QCOMPARE(dialog->review().results().constFirst().outcome, ReleaseOutcome::Released);
}

} // namespace lockscope

QTEST_MAIN(lockscope::SerializedTokensTest)
#include "tst_serializedtokens.moc"
