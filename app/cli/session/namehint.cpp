// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/namehint.h"

#include "cli/output/clitext.h"
#include "memory/recordingplace.h"

#include <QEventLoop>

namespace lockscope::cli {

namespace {

bool wantsNameHints(const Session& session)
{
    return !session.invocation().json && !session.invocation().quiet && !session.interrupted();
}

} // namespace

void noteNameMatches(Session& session, const QByteArray& typed, Milliseconds limit)
{
    if (!wantsNameHints(session) || NameQuery(typed).isEmpty())
        return;

    const QList<ConnectionSpec>& specs = session.invocation().deployment.specs;
    const MissingKey missing { typed, specs.first().database, existingRecording(specs), limit };
    QEventLoop loop;
    findSimilarNames(session.deployment(), missing, &loop, [&session, &loop](const QStringList& lines) {
        if (!lines.isEmpty())
            session.note((QStringList { Cli::tr("keys with a similar name:") } + lines).join(u"\n   "));
        loop.quit();
    });
    session.run(loop);
}

void noteIfKeyIsMissing(Session& session, Milliseconds limit)
{
    if (!wantsNameHints(session) || session.invocation().isKeyExact)
        return;
    const Result<LockInspection> seen = session.await(session.deployment().inspect({ session.invocation().key() }));
    if (seen && !seen->exists)
        noteNameMatches(session, seen->key, limit);
}

Result<std::optional<qint32>> findOtherDatabase(
    Session& session, qint32 searched, const std::function<bool(const LockInspection&)>& accepts)
{
    const QByteArray key = session.invocation().key();
    const Result<ServerFacts> facts = session.await(session.deployment().inspectServer());
    for (const QList<qint32> databases = facts ? facts->databases.keys() : QList<qint32>();
         const qint32 database : databases) {
        if (database == searched)
            continue;
        const Result<LockInspection> seen = session.await(session.deployment().inspect({ key, { database, {} } }));
        if (!seen && isNoAnswer(seen.error()))
            return fail(seen.error());
        if (seen && accepts(*seen))
            return std::optional(database);
    }
    return std::optional<qint32>();
}

} // namespace lockscope::cli
