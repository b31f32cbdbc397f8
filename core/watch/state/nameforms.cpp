// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/nameforms.h"

#include "watch/state/similarkeys.h"

#include <utility>

namespace lockscope {

namespace {

constexpr size_t nameFormCount = 4093;
/// A temporary key that is used once or twice is not worth any probe.
constexpr quint8 outrunsBeforeProbes = 3;
constexpr quint8 mostProbedOutruns = 40;
/// Even, so that the read of the next change asks for the other type.
constexpr quint8 probesPerOutrun = 8;

} // namespace

const NameForms::Form* NameForms::find(QByteArrayView key) const
{
    if (!m_hasCandidates)
        return nullptr;

    const size_t hash = SimilarKeys::formOf(key);
    const Form& form = m_forms[hash % nameFormCount];
    return form.hash == hash && !form.isData ? &form : nullptr;
}

NameForms::Form& NameForms::formOf(QByteArrayView key)
{
    m_forms.resize(nameFormCount);
    const size_t hash = SimilarKeys::formOf(key);
    Form& form = m_forms[hash % nameFormCount];
    if (form.hash != hash)
        form = { .hash = hash };
    return form;
}

quint32 NameForms::noteHashLock(QByteArrayView key, FamilyId family)
{
    Form& form = formOf(key);
    form.family = family;
    m_hasCandidates = true;
    return std::exchange(form.outruns, 0);
}

/// The many forms of a cache must not displace those of locks.
bool NameForms::hasRoomFor(QByteArrayView key) const
{
    if (m_forms.empty())
        return true;

    const size_t hash = SimilarKeys::formOf(key);
    const Form& form = m_forms[hash % nameFormCount];
    return form.hash == hash || form.family == FamilyId::None;
}

void NameForms::noteData(QByteArrayView key)
{
    if (!hasRoomFor(key))
        return;

    Form& form = formOf(key);
    form = { .hash = form.hash, .isData = true };
}

void NameForms::noteOutrun(QByteArrayView key)
{
    if (!hasRoomFor(key))
        return;

    Form& form = formOf(key);
    if (form.isData || form.family != FamilyId::None || form.outruns > mostProbedOutruns)
        return;

    ++form.outruns;
    const bool isProbed = form.outruns >= outrunsBeforeProbes && form.outruns <= mostProbedOutruns;
    form.probesLeft = isProbed ? probesPerOutrun : 0;
    m_hasCandidates = m_hasCandidates || isProbed;
}

bool NameForms::takeProbe(QByteArrayView key)
{
    const Form* form = find(key);
    if (!form || form->probesLeft == 0 || form->family != FamilyId::None)
        return false;

    --formOf(key).probesLeft;
    return true;
}

FamilyId NameForms::familyOf(QByteArrayView key) const
{
    const Form* form = find(key);
    return form ? form->family : FamilyId::None;
}

KeyType NameForms::likelyTypeOf(QByteArrayView key) const
{
    const Form* form = find(key);
    if (!form)
        return KeyType::String;

    // Client tracking does not name the type, so the probes alternate.
    const bool isProbed = form->outruns >= outrunsBeforeProbes && form->outruns <= mostProbedOutruns;
    const bool isHashTurn = isProbed && (form->outruns + form->probesLeft) % 2 != 0;
    return form->family != FamilyId::None || isHashTurn ? KeyType::Hash : KeyType::String;
}

QByteArrayView lockOfUnlockLatch(QByteArrayView key)
{
    constexpr QByteArrayView prefix = "redisson_unlock_latch:";
    const qsizetype requestId = key.startsWith(prefix) ? key.lastIndexOf(':') : -1;
    if (requestId < prefix.size())
        return {};

    // Redisson encloses a name in braces unless the name has a hash tag of its own.
    const QByteArrayView name = key.first(requestId).sliced(prefix.size());
    return name.startsWith('{') && name.endsWith('}') ? name.sliced(1, name.size() - 2) : name;
}

} // namespace lockscope
