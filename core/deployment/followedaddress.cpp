// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/followedaddress.h"

#include "errors/diagnosis.h"

#include <QCoreApplication>

namespace lockscope {

bool mayLeadOn(const QList<ConnectionSpec>& given)
{
    return given.size() == 1 && given.first().topology == Topology::Standalone && given.first().link != LinkKind::Unix
        && !given.first().staysThere;
}

std::optional<ConnectionSpec> followedAddress(const QList<ConnectionSpec>& given, const Error& error)
{
    const Trouble trouble = troubleOf(error);
    const bool isPart = trouble == Trouble::ClusterNode || trouble == Trouble::KeyElsewhere;
    if ((!isPart && trouble != Trouble::Sentinel) || !mayLeadOn(given))
        return std::nullopt;
    ConnectionSpec followed = given.first(); // with its user, password, TLS and ssh
    followed.topology = isPart ? Topology::Cluster : Topology::Sentinel;
    if (!isPart) {
        // Where there are several ways, it is none.
        const bool isOne = !error.elsewhere.isEmpty() && !error.elsewhere.contains(QLatin1Char(' '));
        const Result<ConnectionSpec> way = parseConnectionUri(isOne ? error.elsewhere : QString());
        if (!way || way->sentinelMaster.isEmpty())
            return std::nullopt;
        followed.sentinelMaster = way->sentinelMaster;
    }
    followed.followedFrom = given.first().endpoint().text();
    return followed;
}

QString followedText(const ConnectionSpec& followed, const Error& error)
{
    return QCoreApplication::translate(
        "lockscope::Deployment", "%1: %2; continuing with %3 (add follow=no to the URI to stay on the original server)")
        .arg(followed.followedFrom, diagnose(error).what, followed.redactedUri());
}

} // namespace lockscope
