// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/deployment.h"

#include <functional>

namespace lockscope {

inline constexpr Milliseconds longestSimilarSearch { 1000 };

/// A key that somebody named and that does not exist.
struct MissingKey {
    QByteArray key;
    qint32 database = 0;
    QString recording {}; ///< a path to search too; may be empty
    Milliseconds searchLimit = longestSimilarSearch;
};

/// Searches for keys with a similar name within the limit. `handler` gets a translated line for each of the best
/// matches, if there are any. It is called once from the event loop, unless `guard` is deleted first.
/// Use it from the deployment's thread.
void findSimilarNames(
    Deployment& deployment, const MissingKey& missing, QObject* guard, std::function<void(const QStringList&)> handler);

} // namespace lockscope
