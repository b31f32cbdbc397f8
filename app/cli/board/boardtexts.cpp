// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/board/boardtexts.h"

#include "base/durationtext.h"
#include "base/errortext.h"
#include "cli/board/boardcolumns.h"
#include "cli/clitext.h"
#include "cli/locktext.h"

#include <QDateTime>

#include <array>

namespace lockscope::cli {

namespace {

QString gapNote(const WatchStatus& status)
{
    if (!status.gapOpen)
        return {};
    const QString since = QDateTime::fromMSecsSinceEpoch(status.gapSinceMs).toString(QStringLiteral("HH:mm:ss"));
    return QStringLiteral(" - ") + Cli::tr("GAP since %1").arg(since);
}

Milliseconds silenceOf(const WatchStatus& status)
{
    return std::chrono::duration_cast<Milliseconds>(SystemClock::instance().now() - *status.silentSince);
}

QString hearingText(const WatchStatus& status)
{
    switch (status.link) {
    case LinkState::Ready:
        if (status.silentSince)
            return Cli::tr("NO ANSWER: the picture is %1 old").arg(durationText(silenceOf(status)));
        return status.listening == ListenMode::None         ? Cli::tr("connecting")
            : status.listening == ListenMode::Notifications ? Cli::tr("live")
            : status.listening == ListenMode::Tracking
            ? Cli::tr("live by client tracking: not told how a lock ended")
            : Cli::tr("polling every %1: short holds can be missed").arg(durationText(status.pollInterval));
    case LinkState::Connecting:
        return Cli::tr("connecting");
    case LinkState::Closed:
    case LinkState::Lost:
        break;
    }
    return Cli::tr("CONNECTION LOST") + QStringLiteral(": ") + (status.error ? errorMessage(*status.error) : QString());
}

/// What the server refuses, or is not, although the link is up.
QString troubleNote(const WatchStatus& status)
{
    QString text;
    if (status.link != LinkState::Ready)
        return text;
    for (const Error& trouble : status.troubles)
        text += QStringLiteral(" - ") + errorMessage(trouble);
    return status.error ? QString(text + QStringLiteral(" - ") + errorMessage(*status.error)) : text;
}

/// A key, and what it does; without a key a remark.
struct KeyHelp {
    enum class Where : quint8 { Always, Present, Past };
    const char* key;
    const char* text;
    Where where = Where::Always;
};

constexpr std::array keyHelps {
    KeyHelp { "arrows", QT_TRANSLATE_NOOP("lockscope::Cli", "choose; so do PgUp, PgDn, Home, End and the mouse") },
    KeyHelp { "Enter",
        QT_TRANSLATE_NOOP("lockscope::Cli", "one lock: who holds it, since when, is he alive, what if I end it") },
    KeyHelp { "r", QT_TRANSLATE_NOOP("lockscope::Cli", "end this lock: it asks why, and says what will happen"),
        KeyHelp::Where::Present },
    KeyHelp { "t T", QT_TRANSLATE_NOOP("lockscope::Cli", "trace this lock, or all locks: holders, waiters and bugs"),
        KeyHelp::Where::Present },
    KeyHelp { "/",
        QT_TRANSLATE_NOOP("lockscope::Cli", "filter while you type: orders, holder:web-3, held>10m, state:no_ttl") },
    KeyHelp { "!", QT_TRANSLATE_NOOP("lockscope::Cli", "only what may be stuck") },
    KeyHelp { "s", QT_TRANSLATE_NOOP("lockscope::Cli", "sort by another column, or the other way") },
    KeyHelp { "g", QT_TRANSLATE_NOOP("lockscope::Cli", "groups by holder or by name; Enter shows one") },
    KeyHelp {
        "Space", QT_TRANSLATE_NOOP("lockscope::Cli", "the rows stand still, and go on"), KeyHelp::Where::Present },
    KeyHelp { "Space", QT_TRANSLATE_NOOP("lockscope::Cli", "pause, and go on"), KeyHelp::Where::Past },
    KeyHelp { ".", QT_TRANSLATE_NOOP("lockscope::Cli", "to the next change"), KeyHelp::Where::Past },
    KeyHelp { "Left Right", QT_TRANSLATE_NOOP("lockscope::Cli", "ten seconds back or on; < and > a minute"),
        KeyHelp::Where::Past },
    KeyHelp { "+ -", QT_TRANSLATE_NOOP("lockscope::Cli", "twice or half as fast"), KeyHelp::Where::Past },
    KeyHelp { "Esc", QT_TRANSLATE_NOOP("lockscope::Cli", "one step back; clears the filter") },
    KeyHelp { "Ctrl+L", QT_TRANSLATE_NOOP("lockscope::Cli", "draws the screen anew") },
    KeyHelp { "q", QT_TRANSLATE_NOOP("lockscope::Cli", "ends") },
    KeyHelp { "", "" },
    KeyHelp { ">20 m", QT_TRANSLATE_NOOP("lockscope::Cli", "held for longer than it was watched") },
    KeyHelp { "stuck?", QT_TRANSLATE_NOOP("lockscope::Cli", "something speaks against it: Enter says what") },
};

} // namespace

QString linkText(const WatchStatus& status) { return hearingText(status) + troubleNote(status) + gapNote(status); }

QStringList helpLines(bool isPast)
{
    constexpr int keyCells = 12;
    const KeyHelp::Where elsewhere = isPast ? KeyHelp::Where::Present : KeyHelp::Where::Past;
    QStringList lines;
    for (const KeyHelp& help : keyHelps) {
        if (help.where != elsewhere)
            lines += fitted(QString::fromLatin1(help.key), keyCells) + (*help.text ? Cli::tr(help.text) : QString());
    }
    return lines;
}

QString groupLine(const QString& locks, const QString& withoutTtl, const QString& name)
{
    constexpr int countCells = 8;
    const QString gap(boardColumnGap, QLatin1Char(' '));
    return fitted(locks, countCells, true) + gap + fitted(withoutTtl, countCells, true) + gap + name;
}

} // namespace lockscope::cli
