// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/formerhold.h"

#include "audit/auditedholds.h"
#include "base/async/workerpool.h"
#include "operations/inspect/auditedhold.h"

#include <QFile>

namespace lockscope {

namespace {

using FormerHoldHandler = UniqueFunction<void(std::optional<SeenHold>)>;

struct AuditedHoldSearch {
    QString file;
    QByteArray key;
    QList<AuditOldValue> holds {};
};

void searchAuditedHolds(AuditedHoldSearch& search) { search.holds = readAuditedHolds(search.file, search.key); }

/// The application may have moved to another library since the entry was written.
void confirmFormerHold(SharedRestoreSteps& steps, const AuditOldValue& audited, FormerHoldHandler handler)
{
    const SeenHold hold = seenHoldOf(FamilyRegistry::instance(), audited);
    // A string is also written without evidence, so it is not worth a search of the recordings.
    if (hold.type == KeyType::String)
        return handler(hold);

    steps.findLaterHolders(audited.entry, [hold, handler = std::move(handler)](const LaterHolders& later) mutable {
        KeyType newest = hold.type;
        for (const LaterHolder& holder : later)
            newest = holder.type == KeyType::Other ? newest : holder.type;
        handler(newest == hold.type ? hold : SeenHold { newest });
    });
}

/// The masters are known once a route to the key has been tried. If that fails, the map is still the best evidence.
void chooseFormerHold(LockRouter& router, SharedRestoreSteps& steps, const AcquireRequest& request,
    const QList<AuditOldValue>& holds, FormerHoldHandler handler)
{
    const LockRouter::Act<void> arrive = [](LockTarget& /*target*/, LockRouter::Handler<void> done) { done({}); };
    auto arrived = [&router, &steps, holds, database = request.place.database, handler = std::move(handler)](
                       const Status& /*reached*/) mutable {
        const QList<MasterNode>& masters = router.map().masters;
        if (masters.isEmpty() || router.isStopping())
            return handler(std::nullopt);

        QStringList nodes;
        for (const MasterNode& master : masters)
            nodes += master.name();
        const AuditOldValue* audited
            = auditedHold(holds, nodes, database < 0 ? masters.first().spec.database : database);
        if (audited)
            confirmFormerHold(steps, *audited, std::move(handler));
        else
            handler(std::nullopt);
    };
    router.perform<void>(router.routeTo(request.key, request.place), arrive, std::move(arrived));
}

} // namespace

void findFormerHold(QObject& guard, LockRouter& router, SharedRestoreSteps& steps, const QString& auditFile,
    const AcquireRequest& request, FormerHoldHandler handler)
{
    if (!QFile::exists(auditFile))
        return handler(std::nullopt);

    // Not on the thread of the audit writer, where an earlier write may be waiting for the file.
    auto found = [&router, &steps, request, handler = std::move(handler)](const AuditedHoldSearch& search) mutable {
        if (search.holds.isEmpty())
            handler(std::nullopt);
        else
            chooseFormerHold(router, steps, request, search.holds, std::move(handler));
    };
    runInPool<AuditedHoldSearch>(&guard, { auditFile, request.key }, &searchAuditedHolds, std::move(found));
}

} // namespace lockscope
