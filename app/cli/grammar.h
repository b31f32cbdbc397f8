// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <vector>

namespace lockscope::cli {

struct OptionWord {
    QString name; ///< with its dashes
    QString value; ///< as help names it; empty: a switch
    QString summary;
};

struct CommandWord {
    QString name;
    QString synopsis; ///< what follows the name
    QString summary;
    std::vector<OptionWord> options; ///< without those of all commands
};

/// What the command line understands, as its commands say it.
struct Grammar {
    std::vector<OptionWord> options; ///< of every command
    std::vector<CommandWord> commands;
};

/// For the man page and for completion.
[[nodiscard]] Grammar readGrammar();

} // namespace lockscope::cli
