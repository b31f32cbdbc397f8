// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/failovercheck.h"

#include "redis/topology/sentinelinquiry.h"

namespace lockscope {

namespace {

/// An unreachable Sentinel delays every part of a paced release by this time.
constexpr Milliseconds failoverCheckTimeout { 1500 };

/// Reduces a SENTINEL MASTER reply to `CONFIG_EPOCH STATE`, where STATE is `failover`, `other` or `same`.
QByteArray masterStateOf(const ReplyView& reply, const ServerIdentity& master, const QString& via)
{
    QHash<QByteArray, QByteArray> fields;
    for (qsizetype i = 0; i + 1 < reply.size(); i += 2)
        fields.insert(reply.at(i).toByteArray(), reply.at(i + 1).toByteArray());
    const Endpoint address { QString::fromUtf8(fields.value("ip")), fields.value("port").toUShort(), {}, via };
    const bool isSame = address.text() == master.node || fields.value("runid") == master.runId;
    const char* state = fields.value("flags").contains("failover_in_progress") ? " failover"
        : isSame                                                               ? " same"
                                                                               : " other";
    return fields.value("config-epoch") + state;
}

/// Only the leader knows of a running failover, and only the highest epoch names the current master.
bool isMasterReplaced(const std::vector<SentinelAnswer>& answers)
{
    qint64 newest = -1;
    bool isOther = false;
    for (const SentinelAnswer& answer : answers) {
        const QByteArrayList words = answer.words.value_or(QByteArray()).split(' ');
        if (words.value(1) == "failover")
            return true;
        if (const qint64 epoch = words.constFirst().toLongLong(); answer.words && epoch > newest) {
            newest = epoch;
            isOther = words.value(1) == "other";
        }
    }
    return isOther;
}

} // namespace

void FailoverCheck::run(const ServerIdentity& master, QObject* parent, UniqueFunction<void(bool)> handler) const
{
    if (!sentinels) {
        handler(false);
        return;
    }
    const SentinelInquiry::Question question { "MASTER",
        [master, via = sentinels->endpoint().via](
            const ReplyView& reply) { return masterStateOf(reply, master, via); } };
    auto* inquiry = new SentinelInquiry(*sentinels, question, gate, failoverCheckTimeout, parent);
    QObject::connect(inquiry, &SentinelInquiry::finished, parent,
        [inquiry, handler = std::make_shared<UniqueFunction<void(bool)>>(std::move(handler))] {
            inquiry->deleteLater();
            (*handler)(isMasterReplaced(inquiry->answers()));
        });
    inquiry->start();
}

} // namespace lockscope
