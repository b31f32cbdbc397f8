// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditappender.h"
#include "support/clifixture.h"

namespace lockscope {

/// Writes one batch of force-releases of `lock:job:N` to the fixture's audit log, with the entry IDs N + 1. The locks
/// had no TTL and are gone. An empty outcome is not written, as after a crash.
[[nodiscard]] inline bool writeAuditedBatch(CliFixture& cli, const QByteArrayList& outcomes)
{
    cli.ask({ "SET", "sample", "worker-3" });
    AuditIntent intent;
    intent.action = auditaction::forceRelease;
    intent.server = cli.server().socketPath();
    intent.reason = QStringLiteral("worker crashed");
    intent.batch = newAuditBatch();
    intent.setOldValue({ "string", OldValueState::Kept, cli.ask({ "DUMP", "sample" }), -1, 1 });
    cli.ask({ "DEL", "sample" });

    QList<AuditIntent> intents;
    QList<AuditOutcome> written;
    for (const QByteArray& outcome : outcomes) {
        intent.key = "lock:job:" + QByteArray::number(intents.size());
        intents.append(intent);
        if (!outcome.isEmpty())
            written.append({ intents.size(), outcome, {}, {} });
    }
    AuditAppender log(cli.auditFile());
    return log.appendIntents(intents) && log.appendOutcomes(written);
}

} // namespace lockscope
