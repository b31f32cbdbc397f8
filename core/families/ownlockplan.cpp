// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/ownlockplan.h"

#include "base/text/programtext.h"
#include "families/model/elements.h"
#include "families/model/valuekind.h"
#include "families/ownlocks.h"

#include <QCoreApplication>

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

struct OwnLockText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::OwnLocks)
};

/// Why a key is attributed to a family, from the weakest reason to the strongest.
enum class Attribution : quint8 { None, PossibleName, FormerHold, Name, RelatedKeys, Declaration, Hold };

struct AttributedFamily {
    FamilyId id = FamilyId::None;
    Attribution by = Attribution::None;
    OwnLockRule rule {};

    /// Of two families that share a name, such as those of writers and readers, the one that can be acquired wins.
    [[nodiscard]] auto rank() const { return std::tuple(by, rule.literalBytes, !rule.obstacle); }
    [[nodiscard]] bool writesStructure() const { return rule.format && rule.format->type != KeyType::String; }
    [[nodiscard]] bool acceptsAnyString() const { return !rule.obstacle && !rule.doubt && !rule.format; }
};

Attribution attributionOf(const OwnLockRule& rule, const OwnLockEvidence& evidence)
{
    const auto passes
        = [&evidence](const RelatedKeyTest& test) { return evidence.replies.value(test.command) == test.reply; };
    const auto isProven = [&passes](const QList<RelatedKeyTest>& tests) { return std::ranges::all_of(tests, passes); };
    if (rule.claim == NameClaim::Declared)
        return Attribution::Declaration;
    if (std::ranges::any_of(rule.proofs, isProven))
        return Attribution::RelatedKeys;
    if (rule.claim == NameClaim::Certain)
        return Attribution::Name;
    return rule.claim == NameClaim::Possible ? Attribution::PossibleName : Attribution::None;
}

/// The current hold overrides an earlier one, unless its type could not be read.
const SeenHold* formerHoldIn(const OwnLockEvidence& evidence)
{
    const bool isOverridden = evidence.hold && evidence.hold->type != KeyType::Other;
    return evidence.formerHold && !isOverridden ? &*evidence.formerHold : nullptr;
}

AttributedFamily attributeKey(const FamilyRegistry& registry, const OwnLockWish& wish, const OwnLockEvidence& evidence)
{
    AttributedFamily best;
    AttributedFamily refusing;
    for (const FamilyId id : registry.ids()) {
        const bool isHolder = evidence.hold && evidence.hold->family == id;
        if (!isHolder && !wish.usesName)
            continue;

        AttributedFamily candidate { id, Attribution::None, registry.family(id).ownLockRule(wish.key) };
        candidate.by = attributionOf(candidate.rule, evidence);

        // Many libraries write similar strings, so such a match must not hide the warning of another family.
        if (candidate.acceptsAnyString() && candidate.by < Attribution::Name)
            continue;
        // An own lock's token may lack the declared form, so that only a generic family recognizes it.
        const bool isGeneric = candidate.by == Attribution::None && candidate.rule.obstacle && evidence.hold
            && evidence.hold->type != KeyType::String;
        if (isHolder && !isGeneric)
            candidate.by
                = std::max(candidate.by, candidate.rule.needsProof ? Attribution::PossibleName : Attribution::Hold);

        const SeenHold* former = formerHoldIn(evidence);
        if (former && former->family == id && !candidate.rule.needsProof)
            candidate.by = std::max(candidate.by, Attribution::FormerHold);

        if (candidate.rule.obstacle && candidate.by >= Attribution::Name)
            refusing = candidate;
        if (candidate.by != Attribution::None && candidate.rank() > best.rank())
            best = std::move(candidate);
    }

    // A broad declaration, such as `*:lock`, also matches the keys of a library that ignores a string.
    const bool isMoreSpecific = refusing.rule.literalBytes == 0 || refusing.rule.literalBytes > best.rule.literalBytes;
    return best.acceptsAnyString() && refusing.id != FamilyId::None && isMoreSpecific ? refusing : best;
}

QString heldTypeConflict(const OwnLockEvidence& evidence)
{
    if (!evidence.hold || evidence.hold->type == KeyType::String || evidence.hold->type == KeyType::Other)
        return {};
    return OwnLockText::tr("the holder's library stores this lock as a %1, so a string would make its clients fail "
                           "with WRONGTYPE instead of waiting")
        .arg(keyTypeName(evidence.hold->type));
}

Result<OwnLockPlan> refuseOwnLock(const QString& reason, const OwnLockWish& wish)
{
    if (wish.isRedlock)
        return fail(ErrorKind::NotSupported, reason);
    return fail(ErrorKind::NotSupported,
        textForProgram(OwnLockText::tr("%1. To write a string anyway, choose the format plain (--family)"),
            OwnLockText::tr("%1. To write a string anyway, choose the library “plain”"))
            .arg(reason));
}

/// Why the family's hash, set or list cannot be written as the user wishes; empty if it can.
QString structureConflict(const FamilyRegistry& registry, const AttributedFamily& library, const OwnLockWish& wish)
{
    if (!library.rule.format || !library.writesStructure())
        return {};
    if (wish.needsString || wish.isRedlock) {
        return OwnLockText::tr(
            "a %1 lock needs a single master, and cannot have a fencing token or a token of your choice")
            .arg(registry.name(library.id));
    }

    const FamilyId releasing = ownLockFamily(registry, wish.key, library.rule.format->newToken());
    if (releasing == library.id)
        return {};
    return OwnLockText::tr("the formats %1 and %2 both apply to this key, so the lock could not be released. Make the "
                           "key patterns in the families file more specific")
        .arg(registry.name(library.id), registry.name(releasing));
}

Result<OwnLockPlan> planChosenFormat(
    const FamilyRegistry& registry, const OwnLockWish& wish, const OwnLockEvidence& evidence)
{
    AttributedFamily library { registry.byName(wish.family) };
    if (library.id != FamilyId::None)
        library.rule = registry.family(library.id).ownLockRule(wish.key);
    if (const QString conflict = structureConflict(registry, library, wish); !conflict.isEmpty())
        return fail(ErrorKind::Usage, conflict);

    const QString conflict = library.writesStructure() ? QString() : heldTypeConflict(evidence);
    if (!conflict.isEmpty() && wish.family != "plain")
        return refuseOwnLock(conflict, wish);
    return OwnLockPlan { library.rule.format, conflict };
}

QString storedTimeCaution(const QByteArray& value)
{
    const double stored = value.toDouble();
    return isEpochMs(stored) || isEpochMs(stored * 1000) ? OwnLockText::tr(ownLockMayBeDeadline) : QString();
}

/// Why the clients of a string lock with this value may not cope with a token; empty if the value is a token itself.
QString storedValueCaution(const QByteArray& value)
{
    if (QString caution = storedTimeCaution(value); !caution.isEmpty())
        return caution;

    const bool isNameInBrackets = value.startsWith('[') && !value.contains(',') && !value.contains('"');
    if (value.size() <= maximumTokenBytes && (isNameInBrackets || valueSenseOf(value).kind != ValueKind::Data))
        return {};
    return OwnLockText::tr(
        "the application stores structured data, such as JSON, in this lock, so its clients may fail "
        "when they parse a token");
}

QString markCaution(const AttributedFamily& library, const OwnLockEvidence& evidence)
{
    if (evidence.marks.mark == KeyMark::None)
        return OwnLockText::tr("this key is marked as “not a lock”, so clients may read the token as their data");

    const bool isTypeKnown = evidence.hold || evidence.formerHold || library.by >= Attribution::Name;
    if (!evidence.marks.isMarkedAsLock() || isTypeKnown)
        return {};
    return textForProgram(
        OwnLockText::tr("this key is marked as a lock, but its type is unknown. If its clients store a set, a string "
                        "makes them fail with WRONGTYPE. If they store a string, choose the format plain (--family)"),
        OwnLockText::tr("this key is marked as a lock, but its type is unknown. If its clients store a set, a string "
                        "makes them fail with WRONGTYPE. If they store a string, choose the library “plain”"));
}

/// OwnLockRule::doubt, unless the user does not want to hear it.
const char* reportedDoubt(const OwnLockRule& rule, const OwnLockWish& wish)
{
    return wish.isQuiet && rule.isDoubtAdvisory ? nullptr : rule.doubt;
}

/// What the key's library has against a string; empty if nothing.
QString libraryCaution(const FamilyRegistry& registry, const AttributedFamily& library, const OwnLockWish& wish)
{
    if (const char* reason = library.rule.obstacle ? library.rule.obstacle : reportedDoubt(library.rule, wish)) {
        return OwnLockText::tr("this key may belong to %1. If so, %2")
            .arg(registry.name(library.id), OwnLockText::tr(reason));
    }
    if (library.rule.format) {
        return textForProgram(
            OwnLockText::tr(
                "this key may belong to %1, whose clients wait only for a lock in their own format (--family)"),
            OwnLockText::tr("this key may belong to %1, whose clients wait only for a lock in their own format. If so, "
                            "choose that library"))
            .arg(registry.name(library.id));
    }
    return {};
}

/// For OwnLockWish::isQuiet: only what the key's name, its related keys and its current hold have against a string.
QString quietStringCaution(const FamilyRegistry& registry, const OwnLockWish& wish, OwnLockEvidence evidence)
{
    evidence.formerHold.reset();
    if (QString caution = libraryCaution(registry, attributeKey(registry, wish, evidence), wish); !caution.isEmpty())
        return caution;
    return evidence.hold ? storedTimeCaution(evidence.hold->token) : QString();
}

/// The strongest evidence against a string, other than the server's scripts; empty if there is none.
QString stringCaution(const FamilyRegistry& registry, const AttributedFamily& library, const OwnLockWish& wish,
    const OwnLockEvidence& evidence)
{
    if (wish.isQuiet)
        return quietStringCaution(registry, wish, evidence);

    const SeenHold* former = formerHoldIn(evidence);
    if (former && former->type != KeyType::String && former->type != KeyType::Other) {
        return OwnLockText::tr("the last known holder stored this lock as a %1, so a string makes such clients fail "
                               "with WRONGTYPE instead of waiting")
            .arg(keyTypeName(former->type));
    }
    if (QString caution = libraryCaution(registry, library, wish); !caution.isEmpty())
        return caution;

    const SeenHold* hold = former || !evidence.hold ? former : &*evidence.hold;
    const bool storesRecordToo = valueSenseOf(wish.token).kind == ValueKind::Data;
    if (QString caution = hold && !storesRecordToo ? storedValueCaution(hold->token) : QString(); !caution.isEmpty())
        return caution;
    return wish.usesName ? markCaution(library, evidence) : QString();
}

/// The formats that would not be refused in turn, separated by commas.
QString usableOwnLockFamilies(const FamilyRegistry& registry, OwnLockWish wish, const OwnLockEvidence& evidence)
{
    QByteArrayList names = ownLockFamilies();
    names.removeIf([&](const QByteArray& name) {
        wish.family = name;
        return !planChosenFormat(registry, wish, evidence);
    });
    return QString::fromLatin1(names.join(", "));
}

/// A string for a key whose family is unknown or uncertain.
Result<OwnLockPlan> planStringInDoubt(const FamilyRegistry& registry, const AttributedFamily& library,
    const OwnLockWish& wish, const OwnLockEvidence& evidence)
{
    QStringList cautions;
    if (const QString caution = stringCaution(registry, library, wish, evidence); !caution.isEmpty())
        cautions += caution;

    // The user would only be asked to repeat what the list has shown.
    const std::optional<SeenHold>& former = evidence.formerHold;
    const bool wasRecognizedAsString = former && former->type == KeyType::String && former->family != FamilyId::None;
    if (wish.canChoose && wasRecognizedAsString)
        return OwnLockPlan { {}, cautions.join(QStringLiteral("; ")) };

    for (const FamilyId id : registry.ids()) {
        const char* doubt
            = evidence.served.test(size_t(id)) ? registry.family(id).ownLockRule(wish.key).servedDoubt : nullptr;
        if (!doubt || library.rule.claim == NameClaim::Declared)
            continue;

        cautions += textForProgram(OwnLockText::tr("%1. Choose the format of the lock (--family): %2"),
            OwnLockText::tr("%1. These libraries are possible: %2"))
                        .arg(OwnLockText::tr(doubt), usableOwnLockFamilies(registry, wish, evidence));
        if (wish.canChoose)
            return fail(Error { .kind = ErrorKind::NotSupported,
                .detail = cautions.last(),
                .serverCode = {},
                .endpoint = {},
                .specialCase = ErrorCase::LibraryNeeded });
        break;
    }
    return OwnLockPlan { {}, cautions.join(QStringLiteral("; ")) };
}

} // namespace

QByteArrayList ownLockFamilies()
{
    const FamilyRegistry& registry = FamilyRegistry::builtIn();
    QByteArrayList names = registry.names();
    names.removeIf([&registry](const QByteArray& name) {
        return !registry.family(registry.byName(name)).ownLockRule({}).isSelectable;
    });
    std::sort(names.begin(), names.end());
    names.prepend("plain");
    return names;
}

bool asksForLibrary(const Error& error) { return error.specialCase == ErrorCase::LibraryNeeded; }

QList<QByteArrayList> relatedKeyReads(const FamilyRegistry& registry, const QByteArray& key)
{
    QList<QByteArrayList> commands;
    for (const FamilyId id : registry.ids()) {
        const OwnLockRule rule = registry.family(id).ownLockRule(key);
        for (const QList<RelatedKeyTest>& tests : rule.proofs) {
            for (const RelatedKeyTest& test : tests) {
                if (!commands.contains(test.command))
                    commands.append(test.command);
            }
        }
    }
    return commands;
}

Result<OwnLockPlan> planOwnLock(
    const FamilyRegistry& registry, const OwnLockWish& wish, const OwnLockEvidence& evidence)
{
    if (!wish.family.isEmpty())
        return planChosenFormat(registry, wish, evidence);
    if (!wish.usesName && !evidence.hold)
        return OwnLockPlan();

    // The libraries that have rules use one master, so a Redlock with a matching name is probably not theirs.
    const AttributedFamily library = attributeKey(registry, wish, evidence);
    const OwnLockRule& rule = library.rule;
    const bool isKnown = library.by >= (wish.isRedlock ? Attribution::Declaration : Attribution::Name);

    const bool explainsHold = library.by == Attribution::Hold && (library.writesStructure() || rule.obstacle);
    if (const QString conflict = heldTypeConflict(evidence); !conflict.isEmpty() && !explainsHold) {
        // The hold may have ended before it could be read, but its type agrees with the other evidence.
        const bool hasSameType = isKnown && rule.format && evidence.hold && rule.format->type == evidence.hold->type;
        if (!hasSameType && evidence.hold && evidence.hold->canBeTakenOver)
            return refuseOwnLock(
                OwnLockText::tr("%1. To keep them out, take the lock over from its holder").arg(conflict), wish);
        if (!hasSameType)
            return refuseOwnLock(conflict, wish);
    }

    // The key may have changed hands since, so a former hold causes a warning where its format cannot be used.
    const bool usesFormerFormat = library.by == Attribution::FormerHold && rule.format && !wish.isRedlock
        && structureConflict(registry, library, wish).isEmpty();

    if (isKnown && rule.obstacle)
        return refuseOwnLock(
            QStringLiteral("%1: %2").arg(registry.name(library.id), OwnLockText::tr(rule.obstacle)), wish);
    if (!(isKnown || usesFormerFormat) || !rule.format)
        return planStringInDoubt(registry, library, wish, evidence);
    if (const QString conflict = structureConflict(registry, library, wish); !conflict.isEmpty())
        return refuseOwnLock(QStringLiteral("%1; %2").arg(conflict, OwnLockText::tr(ownLockOfWrongType)), wish);

    const char* doubt = wish.isQuiet && !isKnown ? nullptr : reportedDoubt(rule, wish);
    return OwnLockPlan { rule.format, doubt ? OwnLockText::tr(doubt) : QString() };
}

} // namespace lockscope
