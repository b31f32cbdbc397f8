// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/membertext.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/urlpasswords.h"
#include "families/model/elements.h"
#include "families/model/jobname.h"
#include "families/model/membertime.h"
#include "families/model/valuekind.h"
#include "locks/names/credentialname.h"
#include "locks/names/secretname.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

struct MemberWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Members)
};

constexpr int longestMemberText = 200;

/// What may be shown of a member.
struct MemberView {
    bool showsName = true;
    bool showsDetail = true; ///< the value or the score
    std::optional<qint64> timeMs {};
};

/// Also `pass` and `db_pass`, which mean other things in the name of a key.
bool fieldNamesCredential(const QByteArray& field)
{
    return namesCredential(field) || isPasswordParameter(field.split('_').constLast().toStdString());
}

/// Masks the credentials inside a member: in URLs, and in the fields of JSON, which may be cut off.
QByteArray withoutInnerSecrets(const QByteArray& bytes)
{
    static const QRegularExpression jsonField(
        QStringLiteral(R"re("([^"\\]{1,64}+)"\s*+:\s*+(?|"((?:[^"\\]++|\\.?)++)|(-?\d++)))re"));

    // Latin-1 keeps the offsets of the bytes.
    const QString text = QString::fromLatin1(bytes);
    QByteArray masked;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch& field : jsonField.globalMatch(text)) {
        if (!fieldNamesCredential(field.captured(1).toLatin1()))
            continue;
        masked.append(bytes.sliced(copied, field.capturedStart(2) - copied)).append(passwordMask);
        copied = field.capturedEnd(2);
    }
    return withMaskedUrls(masked.append(bytes.sliced(copied)));
}

MemberView viewOfMember(const KeyMembers& members, const KeyElement& member)
{
    // The holders of a lock are tokens, even if the locked resource is a session.
    const bool isCredentialKey = namesCredential(members.key);
    const bool isSecretKey = isCredentialKey || (!members.isOfLock && mayNameSecret(members.key));
    MemberView view { .showsName = !isSecretKey, .timeMs = memberTimeMs(members.type, member) };
    if (members.type == KeyType::SortedSet) {
        view.showsDetail = !isSecretKey || view.timeMs;
    } else if (members.type == KeyType::Hash) {
        // The fields of such a key may be the secrets themselves, unless they are plain words.
        const ValueKind name = valueSenseOf(member.name).kind;
        const bool hasDigit = std::ranges::any_of(member.name, [](char c) { return c >= '0' && c <= '9'; });
        view.showsName = !isSecretKey || (!hasDigit && (name == ValueKind::Word || name == ValueKind::State));
        const bool isCredential = isCredentialKey || fieldNamesCredential(member.name);
        // A lock that describes its job also has the job's arguments.
        const bool describesJob = mayHaveJobName(members.key) && member.value.startsWith('{');
        view.showsDetail
            = !isCredential && !describesJob && (view.timeMs || (!isSecretKey && !mayNameSecret(member.name)));
    } else {
        view.showsDetail = view.showsName;
    }
    if (!view.showsDetail)
        view.timeMs.reset();
    return view;
}

QString memberAgeText(qint64 ageMs)
{
    const QString length = durationText(std::chrono::round<std::chrono::seconds>(Milliseconds(std::abs(ageMs))));
    return ageMs > -1000 ? MemberWords::tr("(%1 ago)").arg(length) : MemberWords::tr("(in %1)").arg(length);
}

QString memberText(const KeyMembers& members, const KeyElement& member, Milliseconds sinceRead)
{
    const MemberView view = viewOfMember(members, member);
    const auto shown = [](bool isShown, const QByteArray& bytes) {
        if (!isShown)
            return MemberWords::tr("[masked]");
        return bytes.isEmpty() ? QStringLiteral("\"\"") : displayText(withoutInnerSecrets(bytes), longestMemberText);
    };

    QStringList parts { shown(view.showsName, member.name) };
    if (members.type == KeyType::Hash)
        parts += shown(view.showsDetail, member.value);
    else if (members.type == KeyType::SortedSet)
        parts += shown(view.showsDetail, exactScoreText(member));
    if (view.timeMs)
        parts += memberAgeText(members.serverMs + sinceRead.count() - *view.timeMs);
    return parts.join(u"  ");
}

void writeMember(JsonWriter& json, const KeyMembers& members, const KeyElement& member)
{
    const MemberView view = viewOfMember(members, member);
    const auto writeBytes = [&json](QByteArrayView field, bool isShown, const QByteArray& bytes) {
        if (isShown)
            json.bytes(field, withoutInnerSecrets(bytes).left(maximumTokenBytes));
        else
            json.field(field, std::nullopt);
    };
    const bool hasScore = members.type == KeyType::SortedSet && view.showsDetail;

    writeBytes("name", view.showsName, member.name);
    writeBytes("value", members.type == KeyType::Hash && view.showsDetail, member.value);
    json.field("score", hasScore && std::isfinite(member.score) ? std::optional(member.score) : std::nullopt);
    json.timeField("time", view.timeMs);
    json.field("age_ms", view.timeMs.transform([&members](qint64 timeMs) { return members.serverMs - timeMs; }));
    const bool hasInnerSecret
        = withoutInnerSecrets(member.name) != member.name || withoutInnerSecrets(member.value) != member.value;
    json.field("masked", !view.showsName || !view.showsDetail || hasInnerSecret);
    json.field("truncated", std::max(member.name.size(), member.value.size()) > maximumTokenBytes);
}

} // namespace

QString membersLabel() { return MemberWords::tr("Members"); }

bool hasMembersToShow(const LockInspection& seen)
{
    if (!seen.members || seen.members->size == 0)
        return false;
    const KeyMembers& members = *seen.members;
    if (!seen.hasToken || members.size > 1 || members.elements.empty())
        return true;

    // The card already has the token, its count and its deadline.
    const KeyElement& only = members.elements.front();
    const bool hasPastTime = memberTimeMs(members.type, only).value_or(members.serverMs) < members.serverMs;
    const bool hasOwnValue = members.type == KeyType::Hash && !isEntryCount(only.value);
    return only.name != seen.token || hasPastTime || hasOwnValue;
}

QStringList memberTexts(const KeyMembers& members, Milliseconds sinceRead)
{
    QStringList lines;
    for (const KeyElement& member : members.elements)
        lines += memberText(members, member, sinceRead);
    return lines;
}

QStringList shownMemberLines(const LockInspection& seen, Milliseconds sinceRead)
{
    if (!hasMembersToShow(seen))
        return {};
    QStringList lines = memberTexts(*seen.members, sinceRead);
    if (lines.isEmpty())
        return { MemberWords::tr("not read, because they may be too large") };
    if (const qint64 further = qint64(seen.members->size) - lines.size(); further > 0)
        lines += MemberWords::tr("and %1 more").arg(further);
    return lines;
}

void writeMembers(JsonWriter& json, const LockInspection& seen)
{
    if (!seen.members) {
        json.field("member_count", std::nullopt);
        json.field("members", std::nullopt);
        return;
    }
    json.field("member_count", qint64(seen.members->size));
    json.objects(
        "members", seen.members->elements, [&](const KeyElement& member) { writeMember(json, *seen.members, member); });
}

} // namespace lockscope
