// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/grammar.h"

#include "cli/commands/commands.h"
#include "cli/session/sharedoptions.h"

namespace lockscope::cli {

namespace {

std::vector<OptionWord> optionWords(const std::vector<Option>& options)
{
    std::vector<OptionWord> words;
    words.reserve(options.size());
    for (const Option& option : options)
        words.push_back({ QStringLiteral("--") + QLatin1StringView(option.name), QString::fromLatin1(option.value),
            option.summary });
    return words;
}

} // namespace

Grammar readGrammar()
{
    Invocation nobody;
    Grammar grammar { optionWords(sharedOptions(nobody)), {} };
    for (const ClientOptionHelp& option : clientOptionHelp())
        grammar.options.push_back(
            { QString::fromLatin1(option.name), QString::fromLatin1(option.value), Cli::tr(option.summary) });
    for (const CommandPointer& command : allCommands())
        grammar.commands.push_back({ command->name(), QString::fromUtf8(command->facts().synopsis),
            command->facts().summary, optionWords(command->options()) });
    return grammar;
}

} // namespace lockscope::cli
