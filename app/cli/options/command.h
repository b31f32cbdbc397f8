// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/invocation.h"
#include "cli/options/option.h"

#include <QList>

#include <vector>

namespace lockscope::cli {

class Session;

/// What a command is for: help lists them so.
enum class CommandGroup : quint8 { Look, Past, OwnLocks, OthersLocks, Deployment };
inline constexpr int commandGroupCount = int(CommandGroup::Deployment) + 1;

/// One command: its name, its options, its help, and what it does. Made for one command line, which its options write
/// into it.
class Command {
public:
    /// What may follow its name.
    enum class Argument : quint8 {
        None,
        Key, ///< one KEY, always
        Own, ///< one at most; check() says which
        Pattern, ///< one at most, which is the same as --match
        Words, ///< any number; check() says which
    };
    /// A line that works as it is typed, and what for.
    struct Example {
        QString line;
        QString purpose;
    };
    /// What help, manual pages and completions tell of it. Texts are translated.
    struct Facts {
        const char* name;
        CommandGroup group;
        Argument argument;
        const char* synopsis; ///< what follows the name; may be empty
        QString summary; ///< one line
        QList<Example> examples;
    };

    virtual ~Command() = default;
    Q_DISABLE_COPY_MOVE(Command)

    [[nodiscard]] const Facts& facts() const { return m_facts; }
    [[nodiscard]] QString name() const { return QString::fromLatin1(m_facts.name); }
    [[nodiscard]] const std::vector<Option>& options() const { return m_options; } ///< without those of all commands
    [[nodiscard]] virtual QString moreHelp() const { return {}; } ///< below the options

    [[nodiscard]] Invocation& invocation() { return m_invocation; }
    [[nodiscard]] const Invocation& invocation() const { return m_invocation; }

    /// Takes what stands behind `--`; by default that is an argument, though it begins with a dash. Errors: Usage.
    [[nodiscard]] virtual Status takeRest(const QStringList& rest);
    /// Whether all that was typed goes together, once it has been read. Errors: Usage.
    [[nodiscard]] virtual Status check() { return {}; }
    /// The required arguments and options that were not given, as translated phrases. Called after check().
    [[nodiscard]] virtual QStringList missing() const { return {}; }
    /// Patterns that somebody may have mistyped.
    [[nodiscard]] virtual QList<QByteArray> globs() const { return m_invocation.deployment.watch.matches; }
    /// Whether the short form of a key is looked up on the server before run().
    [[nodiscard]] virtual bool findsKeysOnServer() const { return m_facts.group != CommandGroup::Past; }
    /// Answers the exit status, or the error that is told.
    [[nodiscard]] virtual Result<int> run(Session& session) = 0;

protected:
    explicit Command(Facts facts);
    void add(Option option) { m_options.push_back(std::move(option)); }
    void add(std::vector<Option> options);

private:
    const Facts m_facts;
    Invocation m_invocation;
    std::vector<Option> m_options;
};

} // namespace lockscope::cli
