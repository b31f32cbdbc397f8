// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/options/command.h"

#include "base/config/typedbytes.h"

#include <iterator>

namespace lockscope::cli {

Command::Command(Facts facts)
    : m_facts(std::move(facts))
{
    m_invocation.command = name();
    if (!QByteArrayView(m_facts.synopsis).contains("KEY"))
        return;
    const bool takesSeveral = m_facts.argument == Argument::Words;
    const auto readKey = [this, takesSeveral](const QString& typed) -> Status {
        if (!takesSeveral && !m_invocation.arguments.isEmpty())
            return usage(Cli::tr("the key was already specified as an argument"));
        m_invocation.arguments += argumentText(bytesOfEscaped(argumentBytes(typed)));
        m_invocation.isKeyExact = !takesSeveral;
        ++m_invocation.exactKeyCount;
        return {};
    };
    add({ "key", "KEY",
        Cli::tr("the exact key name (\\xHH escapes are supported); use this option for keys that begin with a dash"),
        readKey, takesSeveral });
}

void Command::add(std::vector<Option> options)
{
    m_options.insert(m_options.end(), std::make_move_iterator(options.begin()), std::make_move_iterator(options.end()));
}

Status Command::takeRest(const QStringList& rest)
{
    m_invocation.arguments += rest;
    return {};
}

} // namespace lockscope::cli
