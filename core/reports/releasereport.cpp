// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/releasereport.h"

#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "families/publictoken.h"
#include "reports/csvfield.h"

#include <QDateTime>

namespace lockscope {

namespace {

QString reportedFingerprint(const ForceReleaseResult& result, const QByteArray& token)
{
    return token.isEmpty() ? QString() : PublicToken(result.target.family, result.target.key, token).fingerprint();
}

/// `NODE=released; NODE=refused (cannot connect)`
QString releasedNodesText(const QList<NodeRelease>& nodes)
{
    QStringList parts;
    for (const NodeRelease& node : nodes) {
        QString part = node.node + QLatin1Char('=') + releaseOutcomeName(node.outcome);
        if (node.error)
            part += QStringLiteral(" (") + errorTitle(node.error->kind) + QLatin1Char(')');
        parts += part;
    }
    return parts.join(QStringLiteral("; "));
}

void writeReleasedNodes(JsonWriter& json, const ForceReleaseResult& result)
{
    json.objects("nodes", result.nodes, [&](const NodeRelease& node) {
        json.field("node", node.node);
        json.field("outcome", releaseOutcomeName(node.outcome));
        json.fieldOrNull("found_fingerprint", reportedFingerprint(result, node.token));
        json.fieldOrNull("error", node.error ? errorMessage(*node.error) : QString());
    });
}

} // namespace

QByteArray releaseReportCsv(const ForceReleaseRequest& request, const QList<ForceReleaseResult>& results)
{
    QByteArray csv
        = "key,family,act,outcome,expected_fingerprint,found_fingerprint,next,next_fingerprint,next_after_ms,"
          "error,reason,ticket,nodes,key_base64\r\n";
    for (const ForceReleaseResult& result : results) {
        const QLatin1StringView family = FamilyRegistry::instance().name(result.target.family);
        const NextHolder* next = result.next ? &*result.next : nullptr;
        QList<QByteArray> fields { csvField(displayText(result.target.key)), csvField(family),
            csvField(lockActName(result.target.act)), csvField(releaseOutcomeName(result.outcome)),
            csvField(reportedFingerprint(result, result.target.expectedToken)),
            csvField(reportedFingerprint(result, result.token)),
            csvField(next ? nextHolderName(next->kind) : QString()),
            csvField(next ? reportedFingerprint(result, next->token) : QString()),
            next && next->afterMs >= 0 ? QByteArray::number(next->afterMs) : QByteArray(),
            csvField(result.error ? errorMessage(*result.error) : QString()), csvField(request.reason),
            csvField(request.ticket), csvField(releasedNodesText(result.nodes)), csvKeyBytes(result.target.key) };
        csv += fields.join(',') + "\r\n";
    }
    return csv;
}

QByteArray releaseReportJson(const ForceReleaseRequest& request, const QList<ForceReleaseResult>& results)
{
    return jsonLine([&](JsonWriter& json) {
        json.timeField("at", QDateTime::currentMSecsSinceEpoch());
        json.fieldOrNull("reason", request.reason);
        json.fieldOrNull("ticket", request.ticket);
        json.objects("results", results, [&](const ForceReleaseResult& result) {
            json.bytes("key", result.target.key);
            json.fieldOrNull("family", FamilyRegistry::instance().name(result.target.family));
            json.fieldOrNull("act", lockActName(result.target.act));
            json.fieldOrNull("outcome", releaseOutcomeName(result.outcome));
            json.fieldOrNull("expected_fingerprint", reportedFingerprint(result, result.target.expectedToken));
            json.fieldOrNull("found_fingerprint", reportedFingerprint(result, result.token));
            json.fieldOrNull("error", result.error ? errorMessage(*result.error) : QString());
            json.fieldOrNull("next", result.next ? QString(nextHolderName(result.next->kind)) : QString());
            json.fieldOrNull(
                "next_fingerprint", result.next ? reportedFingerprint(result, result.next->token) : QString());
            json.field("next_after_ms",
                result.next && result.next->afterMs >= 0 ? std::optional(result.next->afterMs) : std::nullopt);
            writeReleasedNodes(json, result);
        });
    });
}

} // namespace lockscope
