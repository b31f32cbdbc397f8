// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/askstrip.h"

#include "base/async/readyfuture.h"
#include "ui/releasefixture.h"

namespace lockscope {

/// The question before force.
class AskHolderTest final : public ReleaseFixture {
    Q_OBJECT
private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }
    void saysWhoWouldHearIt();
    void sendsTheReason();
    void isHiddenWithoutSubscribers();
    void isThereForOneLockOnly();
    void countsOnceTheServerIsBack();
};

void AskHolderTest::saysWhoWouldHearIt()
{
    m_fake->setListeners(2);
    openFor({ "lock:a" });
    QTRY_VERIFY(visibleText().contains(QStringLiteral("Clients subscribed to lockscope:please-release:lock:a: 2")));
    QVERIFY(visibleText().contains(QStringLiteral("whether the holder is one of them")));
    QVERIFY(m_fake->asks().isEmpty());
}

void AskHolderTest::isHiddenWithoutSubscribers()
{
    openFor({ "lock:a" });
    expand();
    const auto* strip = m_dialog->findChild<AskStrip*>();
    QTRY_COMPARE(strip->audience(), AskStrip::Audience::Nobody);
    QVERIFY(!strip->isVisible());
}

void AskHolderTest::sendsTheReason()
{
    m_fake->setListeners(1);
    openFor({ "lock:a" });
    giveReason();
    QTRY_VERIFY(button(QStringLiteral("Ask the holder first")));
    QTest::mouseClick(button(QStringLiteral("Ask the holder first")), Qt::LeftButton);
    QTRY_COMPARE(m_fake->asks().size(), 1);
    QCOMPARE(m_fake->asks().first().key, QByteArray("lock:a"));
    QCOMPARE(m_fake->asks().first().reason, QStringLiteral("incident 42"));
    QTRY_VERIFY(visibleText().contains(QStringLiteral("Request sent at")));
    QVERIFY(m_fake->forceReleases().isEmpty());
    QVERIFY(m_fake->lock("lock:a"));
}

void AskHolderTest::isThereForOneLockOnly()
{
    openFor({ "lock:a", "lock:b" });
    QVERIFY(!m_dialog->findChild<AskStrip*>());
}

void AskHolderTest::countsOnceTheServerIsBack()
{
    Result<AskReport> answer = fail(ErrorKind::Timeout);
    AskStrip strip([&answer](const AskRequest&) { return readyFuture(answer); }, "lock:a", {});
    const auto* text = strip.findChild<QLabel*>(QStringLiteral("askedText"));
    QTRY_VERIFY(text->text().contains(QStringLiteral("is unknown")));
    answer = AskReport { "lockscope:please-release:lock:a", 2, 1, 1, 0 };
    strip.setAllowed(true);
    QTRY_VERIFY2(text->text().startsWith(QStringLiteral("Clients subscribed to lockscope:please-release:lock:a: 2")),
        qPrintable(text->text()));
}

} // namespace lockscope

QTEST_MAIN(lockscope::AskHolderTest)
#include "tst_askholder.moc"
