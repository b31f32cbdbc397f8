// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"

#include <QCoreApplication>

namespace lockscope {

/// A family whose lock is one string key that holds the token: as data. What goes beyond it, a subclass overrides.
class StringFamily : public LockFamily {
public:
    struct Description {
        const char* name = "";
        FamilyFacts facts;
        /// Is only asked about string keys whose value can be a token.
        Recognition (*recognise)(const KeySample& sample) = nullptr;
        ValueSizes sizes {};
        QList<ScriptFingerprint> fingerprints {};
        QList<OwnerHint> (*ownerHints)(const QByteArray& token) = nullptr; ///< null: what the shape alone tells
        bool (*isAuxiliary)(QByteArrayView key, KeyType type) = nullptr; ///< null: nothing is
        const char* releaseExplanation = nullptr; ///< null: that of compare-and-delete
        /// No other library writes such values: where one is a token at all, it is this library's, also under a name
        /// that says nothing.
        bool hasOwnForm = false;
        bool spansKeys = false; ///< one lock may stand in several keys, all with its token
        const char* takeOverObstacle = nullptr; ///< why nobody can take over; null: it can be done
        const char* ownLockObstacle = nullptr; ///< OwnLockRule::obstacle
        const char* ownLockDoubt = nullptr; ///< OwnLockRule::doubt
    };
    explicit StringFamily(Description description)
        : m_description(std::move(description))
    {
    }

    [[nodiscard]] QLatin1StringView name() const final { return QLatin1StringView(m_description.name); }
    [[nodiscard]] FamilyFacts facts() const final { return m_description.facts; }
    [[nodiscard]] std::optional<KeyType> keyType() const final { return KeyType::String; }
    [[nodiscard]] ValueSizes valueSizes() const final { return m_description.sizes; }
    [[nodiscard]] bool hasOwnForm() const { return m_description.hasOwnForm; }
    [[nodiscard]] Recognition recognise(const KeySample& sample) const final;
    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& token) const final;
    [[nodiscard]] bool isAuxiliary(QByteArrayView key, KeyType type) const final;
    [[nodiscard]] bool hasAuxiliaries() const final { return m_description.isAuxiliary; }
    [[nodiscard]] QList<ScriptFingerprint> fingerprints() const final { return m_description.fingerprints; }
    [[nodiscard]] bool spansKeys(QByteArrayView /*token*/) const final { return m_description.spansKeys; }
    [[nodiscard]] ReleaseRecipe releaseRecipe() const override;
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override;
    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override;

private:
    const Description m_description;
};

// For StringFamily::Description:

/// Of tokens that tell nothing of their holder, whatever they look like.
[[nodiscard]] inline QList<OwnerHint> noOwnerHints(const QByteArray& /*token*/) { return {}; }

inline constexpr const char* expiryIsTheToken = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "This lock's value is its expiry time. Other clients would misread your token as a timestamp and might then "
    "acquire the lock.");

} // namespace lockscope
