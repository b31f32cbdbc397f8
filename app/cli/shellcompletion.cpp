// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/shellcompletion.h"

#include "base/text/bytetext.h"
#include "cli/completion.h"

#include <QRegularExpression>

namespace lockscope::cli {

namespace {

/// A command line up to the cursor.
struct TypedLine {
    QStringList words; ///< after the program's name, unquoted; the last one is being typed
    qsizetype breakAt = 0; ///< where readline's word begins in the last one, with the default COMP_WORDBREAKS
    QChar quote; ///< the one that is still open
};

TypedLine splitTypedLine(const QString& line)
{
    TypedLine typed;
    QString word;
    bool isWord = false;
    qsizetype quoteAt = 0;
    for (qsizetype i = 0; i < line.size(); ++i) {
        const QChar c = line[i];
        const bool isEscape = c == u'\\' && typed.quote != u'\''
            && (typed.quote.isNull() || i + 1 == line.size() || QStringView(u"$`\"\\").contains(line[i + 1]));
        if (c == typed.quote) {
            typed.quote = QChar();
        } else if (isEscape) {
            if (++i < line.size())
                word += line[i];
        } else if (!typed.quote.isNull()) {
            word += c;
        } else if (c == u'\'' || c == u'"') {
            typed.quote = c;
            quoteAt = word.size();
        } else if (c == u' ' || c == u'\t' || c == u'\n') {
            if (std::exchange(isWord, false))
                typed.words += std::exchange(word, QString());
            typed.breakAt = 0;
            continue;
        } else {
            word += c;
            if (c == u':' || c == u'=')
                typed.breakAt = word.size();
        }
        isWord = true;
    }
    if (!typed.quote.isNull())
        typed.breakAt = quoteAt;
    typed.words += word;
    static const QRegularExpression assignment(QStringLiteral("^\\w+="));
    while (typed.words.size() > 2 && typed.words.first().contains(assignment))
        typed.words.removeFirst();
    if (typed.words.size() > 1)
        typed.words.removeFirst();
    return typed;
}

/// For zsh and fish, which quote proposals themselves: the kind, then one line per proposal with a tab before its
/// meaning.
QString proposalLines(const QString& line)
{
    const Proposals proposals = proposalsFor(splitTypedLine(line).words);
    QString text = QString::fromLatin1(proposals.kind) + u'\n';
    for (const auto& [word, meaning] : proposals.words)
        text += word + u'\t' + displayText(meaning.simplified().toUtf8()) + u'\n';
    return text;
}

/// Readline inserts a proposal verbatim, so the text must be escaped for the quote that is open.
std::optional<QString> escapedForBash(QString text, QChar quote)
{
    static const QRegularExpression unquoted(
        QStringLiteral("([^\\w@%+=:,./\u2026-])"), QRegularExpression::UseUnicodePropertiesOption);
    static const QRegularExpression doubleQuoted(QStringLiteral("([$`\"\\\\])"));
    if (quote.isNull())
        return text.replace(unquoted, QStringLiteral("\\\\1"));
    if (quote == u'\'') {
        text.replace(quote, QStringLiteral("'\\''"));
    } else {
        // Inside double quotes, a backslash before ! stops history expansion but stays in the word.
        text.replace(doubleQuoted, QStringLiteral("\\\\1")).replace(u'!', QStringLiteral("\"\\!\""));
    }
    // Readline merges a quote at either end with the opening or closing one, which would unbalance the line.
    if (text.startsWith(quote) || text.endsWith(quote))
        return {};
    return text;
}

/// `replaced`: the end of the line that readline will replace, which depends on COMP_WORDBREAKS.
QString bashProposalLines(const QString& line, const std::optional<QString>& replaced)
{
    TypedLine typed = splitTypedLine(line);
    if (replaced && line.endsWith(*replaced)) {
        const TypedLine kept = splitTypedLine(line.chopped(replaced->size()));
        typed.breakAt = kept.words.last().size();
        typed.quote = kept.quote;
    }
    const Proposals proposals = proposalsFor(typed.words);
    QString text = QString::fromLatin1(proposals.kind) + u'\n';
    for (const auto& [word, meaning] : proposals.words) {
        if (!word.startsWith(typed.words.last()))
            continue;
        if (const std::optional<QString> escaped = escapedForBash(word.mid(typed.breakAt), typed.quote))
            text += *escaped + u'\n';
    }
    return text;
}

constexpr const char* bashScript
    = R"sh(# bash completion of lockscope-cli: the program itself says what can stand where.
_lockscope_cli()
{
    local found kind i
    mapfile -t found < <(lockscope-cli manual bash-words "${COMP_LINE:0:COMP_POINT}" "$2" 2>/dev/null)
    kind=${found[0]:-}
    COMPREPLY=("${found[@]:1}")
    case $kind in
    files) compopt -o default ;;
    command)
        for ((i = 1; i < COMP_CWORD; ++i)); do
            [[ ${COMP_WORDS[i]} == -- ]] && break
        done
        if declare -F _command_offset >/dev/null; then
            _command_offset $((i + 1))
        else
            mapfile -t COMPREPLY < <(compgen -c -- "${COMP_WORDS[COMP_CWORD]}")
        fi
        ;;
    esac
}
complete -F _lockscope_cli lockscope-cli
)sh";

constexpr const char* zshScript = R"sh(#compdef lockscope-cli
# zsh completion of lockscope-cli: the program itself says what can stand where.
_lockscope_cli()
{
    local -a found names shown
    local line name dashes
    found=("${(@f)$(lockscope-cli manual words "${(j: :)words[1,CURRENT]}" 2>/dev/null)}")
    case ${found[1]} in
    files) _files ;;
    command)
        dashes=${words[(i)--]}
        shift $dashes words
        ((CURRENT -= dashes))
        _normal
        ;;
    *)
        for line in "${(@)found[2,-1]}"; do
            name=${line%%$'\t'*}
            names+=("$name")
            shown+=("$name${${line#*$'\t'}:+  -- ${line#*$'\t'}}")
        done
        compadd -l -d shown -a names
        ;;
    esac
}
_lockscope_cli "$@"
)sh";

constexpr const char* fishScript
    = R"sh(# fish completion of lockscope-cli: the program itself says what can stand where.
function __lockscope_cli
    set -l found (lockscope-cli manual words (commandline -cp | string collect) 2>/dev/null)
    switch "$found[1]"
        case files
            __fish_complete_path (commandline -ct)
        case command
            __fish_complete_subcommand --commandline (string split -- ' -- ' (commandline -cp))[-1]
        case '*'
            printf '%s\n' $found[2..]
    end
end
complete -c lockscope-cli -f -a '(__lockscope_cli)'
)sh";

} // namespace

std::optional<QString> completionOutput(const QStringList& arguments)
{
    const QString wanted = arguments.value(0);
    if (wanted == u"bash-words")
        return bashProposalLines(arguments.value(1), arguments.size() > 2 ? std::optional(arguments[2]) : std::nullopt);
    if (wanted == u"words")
        return proposalLines(arguments.value(1));
    if (wanted == u"bash")
        return QString::fromLatin1(bashScript);
    if (wanted == u"zsh")
        return QString::fromLatin1(zshScript);
    if (wanted == u"fish")
        return QString::fromLatin1(fishScript);
    return {};
}

} // namespace lockscope::cli
