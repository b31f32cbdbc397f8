// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/sentinelspec.h"

#include "errors/diagnosis.h"
#include "redis/link/passwordprovider.h"
#include "redis/topology/servertopology.h"

namespace lockscope {

ConnectionSpec sentinelSpec(const ConnectionSpec& deployment, const Endpoint& endpoint)
{
    ConnectionSpec spec = memberSpec(deployment, endpoint);
    spec.database = 0; // a Sentinel has no databases
    if (deployment.hasSentinelCredentials()) {
        spec = withoutCredentials(spec);
        spec.user = deployment.sentinelUser;
        spec.password = deployment.sentinelPassword;
    }
    return spec;
}

ConnectionSpec oneTrySentinelSpec(const ConnectionSpec& deployment, const Endpoint& endpoint)
{
    ConnectionSpec spec = sentinelSpec(deployment, endpoint);
    if (spec.passwordProvider)
        spec.givePassword(spec.passwordProvider->state().password);
    return spec;
}

ConnectionSpec withoutCredentials(ConnectionSpec spec)
{
    spec.forgetPasswords();
    spec.user.clear();
    spec.isLoneWord = false;
    return spec;
}

Error asSentinelError(Error error)
{
    if (error.kind == ErrorKind::Authentication && error.serverCode != "DENIED")
        error.trouble = Trouble::SentinelCredentials;
    return error;
}

} // namespace lockscope
