// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/shortkeys.h"

#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "cli/options/option.h"
#include "cli/output/clitext.h"
#include "cli/session/progress.h"
#include "memory/recordingplace.h"
#include "recording/search/recordingsearch.h"

namespace lockscope::cli {

namespace {

using WholeKey = std::optional<QByteArray>;

WholeKey wholeKeyAmong(const QList<LockMatch>& matches, const QByteArray& shortKey)
{
    for (const LockMatch& match : matches) {
        if (match.key == shortKey || isShortKeyOf(shortKey, match.key))
            return match.key;
    }
    return std::nullopt;
}

/// The list also works where the search of names does not, as through a replica, and it knows why a server failed.
Result<WholeKey> listedWholeKey(Session& session, const QByteArray& shortKey)
{
    DeploymentOptions& options = session.invocation().deployment;
    options.watchLocks = true;
    options.watch.matches = { candidatesOfShortened(shortKey) };
    options.watch.possible = true;
    options.watch.deep = true;
    const Result<LockSnapshot> snapshot = session.listOnce();
    if (!snapshot)
        return fail(snapshot.error());

    for (const LockRecord& lock : snapshot->locks) {
        if (isShortKeyOf(shortKey, lock.key))
            return WholeKey(lock.key);
    }
    if (snapshot->status.completeness.complete)
        return WholeKey();
    return usage(Cli::tr("%1 is a short form, and Lockscope cannot scan all keys for it. Pass the whole key")
                     .arg(displayText(shortKey)));
}

Result<WholeKey> wholeKeyOnServer(Session& session, const QByteArray& shortKey)
{
    session.invocation().deployment.watchLocks = false;
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());

    Result<FoundKeys> found;
    {
        const Progress progress(session, Cli::tr("Scanning keys"));
        found = session.await(session.deployment().findKeys({ shortKey, LockQuery::Kind::Key }, shortKeySearchLimit));
    }
    if (session.interrupted())
        return fail(ErrorKind::Cancelled);

    const WholeKey key = found ? wholeKeyAmong(found->matches, shortKey) : std::nullopt;
    return key || (found && found->isComplete) ? Result<WholeKey>(key) : listedWholeKey(session, shortKey);
}

WholeKey recordedWholeKey(Session& session, const QByteArray& shortKey)
{
    Result<Recording> recording = Recording::open(existingRecording(session.invocation().deployment.specs));
    if (!recording)
        return std::nullopt;

    WholeKey key;
    recording->readWhile([&] { return !key && !session.interrupted(); });
    const auto take = [&](const RecordedMatches& found) { key = wholeKeyAmong(found.matches, shortKey); };
    take(searchRecording(*recording, { shortKey, LockQuery::Kind::Key }, take));
    return key;
}

} // namespace

Result<WholeKey> findWholeKey(Session& session, const QByteArray& shortKey)
{
    Invocation& invocation = session.invocation();
    const DeploymentOptions before = invocation.deployment;
    const bool arms = std::exchange(invocation.arm, false);
    Result<WholeKey> key = wholeKeyOnServer(session, shortKey);
    invocation.deployment = before;
    invocation.arm = arms;

    if (key && !*key)
        key = recordedWholeKey(session, shortKey);
    return key;
}

Status findWholeKeys(Session& session, bool hasKeys)
{
    Invocation& invocation = session.invocation();
    for (qsizetype i = 0; hasKeys && i < invocation.arguments.size(); ++i) {
        const QByteArray typed = argumentBytes(invocation.arguments.at(i));
        const Result<WholeKey> key = isShortKey(typed) ? findWholeKey(session, typed) : WholeKey();
        if (!key)
            return fail(key.error());
        if (*key) {
            invocation.arguments[i] = argumentText(**key);
            invocation.isKeyExact = invocation.arguments.size() == 1;
        }
    }

    // The search uses the session's options, so it must not see a list that is half replaced.
    QByteArrayList matches = invocation.deployment.watch.matches;
    for (QByteArray& typed : matches) {
        const Result<WholeKey> key = isShortKey(typed) ? findWholeKey(session, typed) : WholeKey();
        if (!key)
            return fail(key.error());
        if (*key)
            typed = literalPattern(**key);
        else if (isShortKey(typed))
            session.complain(unknownShortKey(typed).error().detail);
    }
    invocation.deployment.watch.matches = matches;
    return {};
}

std::unexpected<Error> unknownShortKey(const QByteArray& shortKey)
{
    return usage(Cli::tr("no key on the server has the short form %1. If the lock is free, pass its whole key")
                     .arg(displayText(shortKey)));
}

} // namespace lockscope::cli
