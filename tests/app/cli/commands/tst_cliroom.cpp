// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

using namespace lockscope;

/// What the commands do and say on a server that is short of memory, and while they are suspended.
class CliRoomTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void listIsCompleteWithoutEvictions();
};

void CliRoomTest::listIsCompleteWithoutEvictions()
{
    CliFixture cli(cliPath());
    cli.ask({ "CONFIG", "SET", "maxmemory-policy", "volatile-lru" });
    cli.ask({ "CONFIG", "SET", "maxmemory", "64mb" });
    QVERIFY(cli.run({ QStringLiteral("list") }).err.contains("complete:"));
}

QTEST_GUILESS_MAIN(CliRoomTest)
#include "tst_cliroom.moc"
