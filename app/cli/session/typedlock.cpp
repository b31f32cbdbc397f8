// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/typedlock.h"

#include "base/config/typedbytes.h"
#include "base/randomtoken.h"
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "cli/options/option.h"
#include "families/model/serialisedtext.h"
#include "locks/fencing.h"

#include <QSet>

namespace lockscope::cli {

namespace {

void setKey(Session& session, const QByteArray& key) { session.invocation().arguments[0] = argumentText(key); }

/// A list has left a part of the key out: only a list can find it again.
Status findShortenedKey(Session& session, const QByteArray& typed)
{
    const DeploymentOptions before = session.invocation().deployment;
    session.invocation().deployment.watchLocks = true;
    session.invocation().deployment.watch.matches = { candidatesOfShortened(typed) };
    session.invocation().deployment.watch.possible = true; // `list --possible` shortens keys too
    session.invocation().deployment.watch.deep = true;
    if (session.invocation().isForOwnLock)
        session.invocation().deployment.watch.families.clear(); // its token need not be typical of the library
    const Result<LockSnapshot> snapshot = session.listOnce();
    session.invocation().deployment = before;
    if (!snapshot)
        return fail(snapshot.error());
    QByteArrayList keys;
    for (const LockRecord& lock : snapshot->locks) {
        if (isShortenedFrom(typed, lock.key))
            keys += lock.key;
    }
    if (keys.size() > 1)
        return usage(
            Cli::tr("the truncated key matches %1 locks; use list --json to see the full keys").arg(keys.size()));
    if (keys.size() == 1)
        setKey(session, keys.first());
    return session.open();
}

/// The window shows only the text inside a serialized token. No value unless that identifies exactly one of `held`.
std::optional<QByteArray> serializedTokenMeant(const QByteArray& typed, const QByteArrayList& held)
{
    QSet<QByteArray> meant;
    for (const QByteArray& token : held) {
        const QByteArray text = textInside(token).toByteArray();
        const bool isShownSo
            = !text.isEmpty() && (text == typed || displayText(text).toUtf8() == typed || isShortenedFrom(typed, text));
        if (isShownSo || isShortenedFrom(typed, token))
            meant.insert(token);
    }
    return meant.size() == 1 ? std::optional(*meant.cbegin()) : std::nullopt;
}

} // namespace

Status findTypedKey(Session& session)
{
    const QByteArray typed = session.invocation().key();
    const QByteArrayList readings = readingsOf(typed);
    // findWholeKeys() has already searched for a short form.
    if (session.invocation().isKeyExact || isShortKey(typed) || (readings.size() == 1 && !isShortened(typed)))
        return {};
    for (const QByteArray& reading : readings) {
        const Result<LockInspection> seen = session.await(session.deployment().inspect({ reading }));
        if (!seen)
            return {}; // the command itself tells why
        if (!seen->exists)
            continue;
        setKey(session, reading);
        return {};
    }
    return isShortened(typed) ? findShortenedKey(session, typed) : Status();
}

Status openForTypedKey(Session& session)
{
    session.invocation().deployment.watchLocks = false;
    if (const Status opened = session.open(); !opened)
        return opened;
    return findTypedKey(session);
}

void findTypedToken(Session& session, QByteArray& token)
{
    // Any other token may be the text of a serialized one.
    if (isSignedToken(withoutFence(token)) && !mayBeShown(token))
        return;
    const Result<LockInspection> seen = session.await(session.deployment().inspect({ session.invocation().key() }));
    if (seen)
        token = heldTokenMeant(*seen, token);
}

QByteArray heldTokenMeant(const LockInspection& seen, const QByteArray& typed)
{
    QByteArrayList held;
    if (seen.hasToken)
        held += seen.token;
    for (const LockHolder& holder : seen.holders)
        held += holder.token;
    for (const NodeLook& node : seen.nodes) {
        if (node.hasToken)
            held += node.token;
    }
    if (const std::optional<QByteArray> token = tokenMeant(typed, held))
        return *token;
    return serializedTokenMeant(typed, held).value_or(typed);
}

} // namespace lockscope::cli
