// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/sendrestore.h"

#include "common/sentacts.h"
#include "deployment/deployment.h"

#include <QPointer>

namespace lockscope {

void sendRestore(Deployment& deployment, SentActs& sentActs, const RestoreRequest& request, const QByteArray& key,
    QObject* guard, const std::function<void(const Result<RestoreResult>&)>& handler)
{
    onFinished(sentActs.await(deployment.restore(request), key), &sentActs,
        [&sentActs, id = request.auditId, waiter = QPointer(guard), handler](const Result<RestoreResult>& result) {
            if (result && result->outcome == RestoreOutcome::Restored)
                Q_EMIT sentActs.restored(id);
            if (waiter)
                handler(result);
        });
}

} // namespace lockscope
