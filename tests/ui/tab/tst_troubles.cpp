// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/messagestrip.h"
#include "errors/diagnosis.h"
#include "support/testsupport.h"
#include "tab/statusitem.h"
#include "ui/windowfixture.h"

#include <algorithm>

namespace lockscope {

/// What the window says before somebody acts on a server that is ill, or is not the one that was meant.
class TroublesTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anEmptyReplicaIsNotComplete();
    void refusedWritesAreToldBeforeTheAct();
    void aServerWithoutSubscriptionsNeedsNoBanner();
    void whatIsMendedIsGone();
    void anAddressThatLeadsFurtherIsFollowed();
    void aMissingRightIsThatOfThisUser();

private:
    /// Text and detail of the strip that shows something, if any does.
    [[nodiscard]] static QString shown(const WindowFixture& fixture)
    {
        QString text;
        for (const MessageStrip* strip : fixture.window.findChildren<MessageStrip*>()) {
            if (strip->isVisible())
                text += strip->text() + QLatin1Char('\n') + strip->detail() + QLatin1Char('\n');
        }
        return text;
    }
};

void TroublesTest::anEmptyReplicaIsNotComplete()
{
    WindowFixture fixture;
    fixture.fake->changeStatus([](WatchStatus& status) {
        status.completeness.complete = false;
        status.completeness.passRunning = false;
        status.troubles
            = { makeTrouble(Trouble::ReplicaWithoutData, {}, QStringLiteral("a:1"), QStringLiteral("b:2")) };
    });
    QTRY_VERIFY(shown(fixture).contains(QStringLiteral("has not synchronized yet")));
    QVERIFY(shown(fixture).contains(QStringLiteral("b:2")));
    QCOMPARE(fixture.window.findChild<StatusItem*>()->text(), u"Incomplete: the replica is not synchronized");
}

void TroublesTest::refusedWritesAreToldBeforeTheAct()
{
    WindowFixture fixture;
    fixture.fake->changeStatus([](WatchStatus& status) {
        status.troubles = { errorFromReply("MISCONF Redis is configured to save RDB snapshots"),
            makeTrouble(Trouble::OutOfMemory, {}, {}) };
    });
    QTRY_VERIFY(shown(fixture).contains(QStringLiteral("CONFIG SET stop-writes-on-bgsave-error no")));
    QVERIFY(shown(fixture).contains(QStringLiteral("memory is full")));
}

void TroublesTest::aServerWithoutSubscriptionsNeedsNoBanner()
{
    WindowFixture fixture;
    const auto refuse = [&fixture](const QByteArray& command) {
        fixture.fake->changeStatus([&command](WatchStatus& status) {
            Error missing = makeTrouble(Trouble::CommandMissing, {}, {});
            missing.command = command;
            status.error = missing;
            status.listening = ListenMode::Polling;
        });
    };

    refuse("SCAN");
    QTRY_VERIFY(shown(fixture).contains(u"SCAN"));

    refuse("PSUBSCRIBE");
    QTRY_VERIFY(fixture.window.findChild<StatusItem*>()->toolTip().contains(u"PSUBSCRIBE"));
    QTRY_VERIFY(!shown(fixture).contains(u"is not available on this server"));
}

void TroublesTest::whatIsMendedIsGone()
{
    WindowFixture fixture;
    fixture.fake->changeStatus(
        [](WatchStatus& status) { status.troubles = { makeTrouble(Trouble::WritesPaused, {}, {}) }; });
    QTRY_VERIFY(shown(fixture).contains(QStringLiteral("CLIENT UNPAUSE")));
    fixture.fake->changeStatus([](WatchStatus& status) { status.troubles.clear(); });
    QTRY_COMPARE(shown(fixture), QString());
}

void TroublesTest::anAddressThatLeadsFurtherIsFollowed()
{
    WindowFixture fixture;
    const QString place = fixture.lastChoice.spec.endpoint().text();
    fixture.fake->failWith(makeTrouble(Trouble::ClusterNode, {}, place));
    QTRY_COMPARE(fixture.lastChoice.spec.topology, Topology::Cluster);
    QCOMPARE(fixture.lastChoice.spec.endpoint().text(), place);
    QVERIFY(shown(fixture).contains(QStringLiteral("continuing with redis-cluster://")));
}

void TroublesTest::aMissingRightIsThatOfThisUser()
{
    FakeDeployment::Options empty;
    empty.locks = 0;
    WindowFixture fixture(empty);
    fixture.fake->changeStatus([](WatchStatus& status) {
        status.unreadable = 1;
        status.unreadableKeys = { "lock:import" };
    });
    const QString remedy = QStringLiteral("ACL SETUSER %1 '%R~lock:import'").arg(fixture.lastChoice.spec.user);
    QTRY_VERIFY(fixture.window.findChild<StatusItem*>()->toolTip().contains(remedy.toHtmlEscaped()));
}

} // namespace lockscope

QTEST_MAIN(lockscope::TroublesTest)
#include "tst_troubles.moc"
