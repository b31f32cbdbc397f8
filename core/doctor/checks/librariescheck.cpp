// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/checks/checks.h"
#include "doctor/doctortext.h"
#include "families/familyregistry.h"

#include <QSet>

#include <array>

namespace lockscope {

namespace {

struct LibraryDefect {
    const char* family;
    const char* defect; ///< context lockscope::Doctor
    bool onlyByScript = false; ///< its locks look like those of others
    bool needsRedlock = false; ///< the defect does not affect a single master
};

constexpr const char* comesBack = QT_TRANSLATE_NOOP(
    "lockscope::Doctor", "recreates a missing lock on renewal, so a force-released lock can reappear");

// As these libraries' own sources have it.
constexpr std::array defects {
    LibraryDefect { "celery-once",
        QT_TRANSLATE_NOOP("lockscope::Doctor",
            "releases locks with a plain DEL, so a holder whose lock has expired can delete the next holder's lock") },
    LibraryDefect { "rq",
        QT_TRANSLATE_NOOP("lockscope::Doctor",
            "does not check the token when it releases or renews a lock, so a holder whose lock has expired can delete "
            "or extend the next holder's lock (RQ 3.1 checks the token)") },
    LibraryDefect { "redis-objects",
        QT_TRANSLATE_NOOP("lockscope::Doctor",
            "relies on its local clock to decide whether it still holds the lock, and then deletes the key without "
            "checking the token") },
    LibraryDefect { "npm-redis-lock",
        QT_TRANSLATE_NOOP("lockscope::Doctor",
            "relies on its local clock to decide whether it still holds the lock, and then deletes the key without "
            "checking the token") },
    LibraryDefect { "huey",
        QT_TRANSLATE_NOOP("lockscope::Doctor",
            "uses neither a TTL nor a token, so any client can release the lock, and the lock is never released if its "
            "holder crashes") },
    LibraryDefect { "mlanett-redis-lock",
        QT_TRANSLATE_NOOP("lockscope::Doctor",
            "stores the expiry time in a second key instead of setting a TTL, so a crashed holder's keys remain until "
            "the next client acquires the lock") },
    LibraryDefect { "quartz-redis-jobstore",
        QT_TRANSLATE_NOOP("lockscope::Doctor",
            "checks the token and deletes the key in separate commands, so it may delete a lock that another client "
            "acquired in between") },
    LibraryDefect { "aioredlock", comesBack },
    LibraryDefect { "redlock.net", comesBack, true },
    LibraryDefect { "redlock-rb", comesBack, true },
    LibraryDefect { "go-zero",
        QT_TRANSLATE_NOOP("lockscope::Doctor",
            "recreates a missing lock when the holder reacquires it, so a force-released lock can reappear"),
        true },
    LibraryDefect { "redis-semaphore",
        QT_TRANSLATE_NOOP("lockscope::Doctor",
            "recreates a Redlock lock on any master that has lost it. As a result, a force-released lock can reappear "
            "if a majority of the masters still have it"),
        false, true },
};

constexpr const char* shedlockDefect = QT_TRANSLATE_NOOP("lockscope::Doctor",
    "probably releases locks with a plain DEL, so a holder whose lock has expired can delete the next holder's lock. "
    "The server contains this library's locks, but none of its safeUpdate scripts are in the script cache");

/// Libraries that are seen by their scripts or their locks, and are known to release what is not their own.
class LibrariesCheck final : public Check {
public:
    [[nodiscard]] QByteArray name() const override { return "libraries"; }
    [[nodiscard]] QList<Words> needs(const NodeAnswers& node) const override
    {
        return { fingerprintCommand(*node.scope().registry) };
    }
    void judge(const NodeAnswers& node, FindingList findings) const override
    {
        const Words command = fingerprintCommand(*node.scope().registry);
        if (const Result<KeptReply>& exists = node.answer(command); !exists)
            findings.addUnreadable(
                DoctorText::tr("Script-based detection of lock libraries"), { "SCRIPT", "EXISTS" }, exists.error());
    }
    void judgeAll(const DeploymentAnswers& all, FindingList findings) const override
    {
        const FamilyRegistry& registry = *all.scope.registry;
        QSet<FamilyId> byScript;
        for (const NodeAnswers& node : all.nodes)
            byScript += servedFamilies(node);
        QSet<FamilyId> byLocks;
        if (all.sample && *all.sample) {
            for (const PatternProposal& proposal : (*all.sample)->proposals)
                byLocks.insert(proposal.family);
        }
        bool found = false;
        for (const LibraryDefect& entry : defects) {
            const FamilyId family = registry.byName(entry.family);
            const bool isHere = byScript.contains(family) || (byLocks.contains(family) && !entry.onlyByScript);
            if (family == FamilyId::None || !isHere || (entry.needsRedlock && !all.scope.isQuorumGroup))
                continue;
            tell(registry, family, byScript.contains(family), entry.defect, findings);
            found = true;
        }
        const FamilyId shedlock = registry.byName("shedlock");
        if (byLocks.contains(shedlock) && !byScript.contains(shedlock)) {
            tell(registry, shedlock, false, shedlockDefect, findings);
            found = true;
        }
        const bool isCovered = !all.sample || (*all.sample && coverageOf(**all.sample).isComplete());
        if (!found && !(byScript + byLocks).isEmpty())
            findings.add(isCovered ? Severity::Ok : Severity::Info,
                DoctorText::tr("No lock library with a known defect was detected"),
                names(registry, byScript + byLocks));
    }

private:
    static QSet<FamilyId> servedFamilies(const NodeAnswers& node)
    {
        QSet<FamilyId> served;
        const QList<FamilyFingerprint> known = node.scope().registry->fingerprints();
        const Result<KeptReply>& exists = node.answer(fingerprintCommand(*node.scope().registry));
        for (qsizetype i = 0; exists && i < known.size(); ++i) {
            if (exists->at(size_t(i)).toInteger() == 1)
                served.insert(known.at(i).family);
        }
        return served;
    }
    static QString names(const FamilyRegistry& registry, const QSet<FamilyId>& families)
    {
        QStringList names;
        for (const FamilyId family : families)
            names.append(QString(registry.name(family)));
        names.sort();
        return names.join(QStringLiteral(", "));
    }
    static void tell(
        const FamilyRegistry& registry, FamilyId family, bool byScript, const char* defect, FindingList& findings)
    {
        const QString name = registry.name(family);
        Finding& finding = findings.add(Severity::Warning, DoctorText::tr("%1 has a known defect").arg(name),
            byScript ? DoctorText::tr("the library's script was found in the server's script cache")
                     : DoctorText::tr("locks in this library's format were found"));
        finding.why = DoctorText::tr("%1 %2.").arg(name, DoctorText::tr(defect));
        finding.mend = DoctorText::tr("Make sure that the work finishes well within the TTL, and switch to a library "
                                      "or mode that checks the token atomically in a script.");
    }
};

} // namespace

std::unique_ptr<Check> makeLibrariesCheck() { return std::make_unique<LibrariesCheck>(); }

} // namespace lockscope
