// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/boardtexts.h"

#include "base/durationtext.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "cli/tui/boardcolumns.h"
#include "errors/errortext.h"
#include "locks/status/health.h"
#include "locks/status/listentext.h"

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

QString hearingText(const WatchStatus& status)
{
    const Health health = healthOf(status);
    if (health == Health::Silent)
        return Cli::tr("NO REPLY: the data is %1 old")
            .arg(durationText(silenceOf(status, SystemClock::instance().now())));
    if (health != Health::Connecting && !isCurrent(health))
        return Cli::tr("CONNECTION LOST") + QStringLiteral(": ")
            + (status.error ? errorMessage(*status.error) : QString());
    if (health == Health::Connecting || status.listening == ListenMode::None)
        return Cli::tr("connecting");
    if (status.memoryShortage)
        return lowMemoryStatusText(*status.memoryShortage);
    return status.listening == ListenMode::Notifications ? Cli::tr("live")
        : status.listening == ListenMode::Tracking
        ? Cli::tr("live (client tracking): releases and expirations are inferred")
        : Cli::tr("polling every %1: briefly held locks may be missed").arg(durationText(status.pollInterval));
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
    KeyHelp { "j k",
        QT_TRANSLATE_NOOP("lockscope::Cli", "move down or up (or use the arrows, PgUp, PgDn, Home, End or mouse)") },
    KeyHelp { "Enter", QT_TRANSLATE_NOOP("lockscope::Cli", "show the lock's details and the effect of releasing it") },
    KeyHelp { "x a",
        QT_TRANSLATE_NOOP("lockscope::Cli", "select or deselect this lock (x), or all that match the filter (a)"),
        KeyHelp::Where::Present },
    KeyHelp { "r", QT_TRANSLATE_NOOP("lockscope::Cli", "preview and force-release this lock or the selected locks"),
        KeyHelp::Where::Present },
    KeyHelp { "n", QT_TRANSLATE_NOOP("lockscope::Cli", "release the next batch, using the same reason"),
        KeyHelp::Where::Present },
    KeyHelp { "u", QT_TRANSLATE_NOOP("lockscope::Cli", "undo the last force-release by restoring its locks"),
        KeyHelp::Where::Present },
    KeyHelp { "d p", QT_TRANSLATE_NOOP("lockscope::Cli", "diagnose all locks (d), or browse the list of problems (p)"),
        KeyHelp::Where::Present },
    KeyHelp { "t T",
        QT_TRANSLATE_NOOP("lockscope::Cli", "trace this lock (t) or all locks (T) to find holders and waiters"),
        KeyHelp::Where::Present },
    KeyHelp {
        "/", QT_TRANSLATE_NOOP("lockscope::Cli", "filter as you type, for example orders, holder:web-3 or held>10m") },
    KeyHelp { "!", QT_TRANSLATE_NOOP("lockscope::Cli", "show only possibly stuck locks") },
    KeyHelp { "s", QT_TRANSLATE_NOOP("lockscope::Cli", "change the sort column or direction") },
    KeyHelp { "g", QT_TRANSLATE_NOOP("lockscope::Cli", "group by holder, name or activity; Enter opens a group") },
    KeyHelp { "Space", QT_TRANSLATE_NOOP("lockscope::Cli", "freeze or unfreeze the rows"), KeyHelp::Where::Present },
    KeyHelp { "Space", QT_TRANSLATE_NOOP("lockscope::Cli", "pause or resume"), KeyHelp::Where::Past },
    KeyHelp { ".", QT_TRANSLATE_NOOP("lockscope::Cli", "skip to the next change"), KeyHelp::Where::Past },
    KeyHelp { "Left Right",
        QT_TRANSLATE_NOOP("lockscope::Cli", "move back or forward ten seconds (use < and > to move one minute)"),
        KeyHelp::Where::Past },
    KeyHelp { "+ -", QT_TRANSLATE_NOOP("lockscope::Cli", "double or halve the speed"), KeyHelp::Where::Past },
    KeyHelp { "Esc", QT_TRANSLATE_NOOP("lockscope::Cli", "go back, clear the selection, or clear the filter") },
    KeyHelp { "Ctrl+L", QT_TRANSLATE_NOOP("lockscope::Cli", "redraw the screen") },
    KeyHelp { "q", QT_TRANSLATE_NOOP("lockscope::Cli", "quit") },
    KeyHelp { "\u2265 \u2264 20 m",
        QT_TRANSLATE_NOOP("lockscope::Cli", "the lock's age is at least, or at most, this value") },
    KeyHelp { "~ 20 m+", QT_TRANSLATE_NOOP("lockscope::Cli", "an unproven age; with +, the hold may be much longer") },
    KeyHelp {
        "idle 20 m", QT_TRANSLATE_NOOP("lockscope::Cli", "the age is unknown; the key was last used this long ago") },
    KeyHelp {
        "\u00d72 +3", QT_TRANSLATE_NOOP("lockscope::Cli", "after a token: acquired twice, or three more holders") },
    KeyHelp { "stuck?", QT_TRANSLATE_NOOP("lockscope::Cli", "possibly stuck; press Enter to see why") },
    KeyHelp {
        "released?", QT_TRANSLATE_NOOP("lockscope::Cli", "inferred: the server did not report how the hold ended") },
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
            lines += fitted(QString::fromUtf8(help.key), keyCells) + Cli::tr(help.text);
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
