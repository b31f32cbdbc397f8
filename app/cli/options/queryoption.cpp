// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/queryoption.h"

#include "cli/options/rawargument.h"

namespace lockscope::cli {

Option nameOption(std::optional<QString>& name)
{
    return { "name", "NAME", Cli::tr("select the locks that have this job or lock name, ignoring case and separators"),
        text(name) };
}

Status checkNameOption(const Invocation& invocation, const std::optional<QString>& name)
{
    if (name && !invocation.arguments.isEmpty())
        return usage(Cli::tr("--name cannot be used with a key or a pattern"));
    if (name && NameQuery(argumentBytes(*name)).isEmpty())
        return usage(Cli::tr("--name must contain a letter or a digit"));
    return {};
}

std::optional<LockQuery> lockQueryOf(const Invocation& invocation, const std::optional<QString>& name)
{
    if (name)
        return LockQuery(argumentBytes(*name), LockQuery::Kind::Name);
    if (invocation.arguments.isEmpty())
        return {};
    return invocation.isKeyExact ? LockQuery(invocation.key(), LockQuery::Kind::Key)
                                 : LockQuery::ofArgument(invocation.key());
}

} // namespace lockscope::cli
