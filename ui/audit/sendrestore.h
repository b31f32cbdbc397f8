// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/restorerequest.h"

#include <functional>

class QObject;

namespace lockscope {

class Deployment;
class SentActs;

/// Sends a restore of `key` and calls `handler` with the result, unless `guard` is gone by then. `sentActs` waits for
/// the reply and announces a success in either case. GUI thread.
void sendRestore(Deployment& deployment, SentActs& sentActs, const RestoreRequest& request, const QByteArray& key,
    QObject* guard, const std::function<void(const Result<RestoreResult>&)>& handler);

} // namespace lockscope
