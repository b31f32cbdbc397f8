// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/similarkeys.h"

#include "base/text/letters.h"

namespace lockscope {

namespace {

/// More forms than any program has: names without a form, each another one.
constexpr qsizetype mostForms = 10'000;
constexpr qsizetype longestWordOfForm = 20;

bool isOfWord(char c) { return isDigit(c) || isLetter(c) || uchar(c) >= 0x80; }

} // namespace

void SimilarKeys::noteLongLived(QByteArrayView key)
{
    if (m_longLived.size() < mostForms)
        m_longLived.insert(formOf(key));
}

void SimilarKeys::noteOneOfFew(
    const QByteArray& key, qsizetype most, const std::function<bool(const QByteArray&)>& exists)
{
    const size_t form = formOf(key);
    if (m_longLived.contains(form) || (m_few.size() >= mostForms && !m_few.contains(form)))
        return;
    QSet<QByteArray>& keys = m_few[form];
    keys.removeIf([&exists](const QByteArray& other) { return !exists(other); });
    keys.insert(key);
    if (keys.size() > most) {
        m_few.remove(form);
        noteLongLived(key);
    }
}

size_t SimilarKeys::formOf(QByteArrayView key)
{
    size_t hash = 0;
    const auto add = [&hash](char c) { hash = (hash ^ uchar(c)) * 0x100000001b3ULL + 0x9e3779b9; };
    for (qsizetype at = 0; at < key.size();) {
        if (!isOfWord(key[at])) {
            add(key[at++]);
            continue;
        }
        const qsizetype start = at;
        bool hasDigit = false;
        for (; at < key.size() && isOfWord(key[at]); ++at)
            hasDigit = hasDigit || (key[at] >= '0' && key[at] <= '9');
        if (hasDigit || at - start > longestWordOfForm) {
            add('*');
            continue;
        }
        for (qsizetype i = start; i < at; ++i)
            add(key[i]);
    }
    return hash;
}

} // namespace lockscope
