// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/nextsteps.h"
#include "locks/names/keymarks.h"

#include <array>

// The parts of a card. All texts are translated plain text, with the control characters of keys and names escaped.
// Values, for any thread.

namespace lockscope {

enum class CardTone : quint8 {
    Plain,
    Muted, ///< unknown, unconfirmed, unverified or ended
    Warning,
    Critical,
};

/// In display order.
enum class CardFact : quint8 { Holder, Waiters, HeldFor, Ttl, Token };
inline constexpr std::array cardFacts { CardFact::Holder, CardFact::Waiters, CardFact::HeldFor, CardFact::Ttl,
    CardFact::Token };
/// `Holder`, `Waiters`, `Held for`, `TTL`, `Token`
[[nodiscard]] QString cardFactLabel(CardFact fact);

enum class ValueCertainty : quint8 { Exact, AtLeast, AtMost, Estimated, Unknown };

/// One fact. Its text shows the certainty as a mark or a word.
struct CardValue {
    QString text {}; ///< `≥ 34 s`, `unknown`; empty if the fact does not apply
    ValueCertainty certainty = ValueCertainty::Exact;
    QString note {}; ///< `usually 400 ms`, `silent; may still be working`; may be empty
    CardTone noteTone = CardTone::Muted;
    Milliseconds observedAgo { 0 }; ///< 0 if the value is current
    QString rowText {}; ///< replaces the label and the text in a row, such as `idle 3 h`; usually empty

    /// The note, followed by the time of the observation unless the value is current. May be empty.
    [[nodiscard]] QString remark() const;
    /// The text and the remark in one line.
    [[nodiscard]] QString line() const;

    friend bool operator==(const CardValue&, const CardValue&) = default;
};

/// What a line of evidence is about, as far as a layout depends on it.
enum class EvidenceTopic : quint8 { Other, Sentence, WaiterNames, ClientCommands, Endings, RelatedKeys };

/// Something that supports the verdict, and that the facts do not state.
struct CardEvidence {
    QString label {}; ///< at most nine characters in English
    QString text {}; ///< may have several lines
    bool isDecisive = false; ///< the verdict cannot be understood without it, so even a brief layout shows it
    bool isVerbatim = false; ///< commands, which must not be wrapped
    EvidenceTopic topic = EvidenceTopic::Other;
    /// The same as a short table, for a layout that has columns; usually empty. The first row is the header, and a row
    /// of one cell is a note.
    QList<QStringList> table {};
    bool isNeededForStep = false; ///< the reader needs it to take the next step, so no layout may fold it away

    friend bool operator==(const CardEvidence&, const CardEvidence&) = default;
};

struct CardStep {
    QString text {}; ///< empty if there is nothing to do
    StepAction action = StepAction::None;
    QString command {}; ///< valid as printed; may be empty
    QString commandWarning {}; ///< must stay beside `command`; may be empty
    QString declaration {}; ///< lines for families.conf; may be empty
    bool namesCause = false; ///< even a brief report shows the step

    friend bool operator==(const CardStep&, const CardStep&) = default;
};

/// A card in one row, beside its verdict and subject. Either cell may be empty.
struct CardRow {
    QString who {}; ///< `3 clients waiting`, `worker-7 is gone`
    QString howLong {}; ///< `held 34 s`, `18 of 59 holds expired`
    QString howLongNote {}; ///< `usually 400 ms`

    friend bool operator==(const CardRow&, const CardRow&) = default;
};

/// How much of a holder's identity a card may contain.
enum class Disclosure : quint8 {
    Tokens, ///< for the screen, and for `show`
    Fingerprints, ///< for reports, notes, alerts and logs
    Nothing, ///< presentation mode: no token, client, address or command
};

/// What a higher module knows of one key beyond its lock record.
struct SuppliedFacts {
    std::optional<bool> exists {};
    bool isTtlKnown = false; ///< a read of the key has supplied `ttl`
    std::optional<Milliseconds> ttl {}; ///< what is left; empty: the key has no TTL
    Milliseconds lease { 0 }; ///< the TTL that was granted; 0: unknown
    bool isLeaseExact = true; ///< false: a lower bound
    std::optional<bool> isConnected {}; ///< the holder's connection
    bool isConnectionProbable = false;
    QList<CardEvidence> evidence {};
    SharedLock hold {}; ///< the current one; null if the key has no holder, or was not read
    QString queueAdvice {}; ///< continues the step that removes the first waiter of a queue; may be empty
};

/// What a card depends on besides its subject.
struct CardContext {
    SteadyTime now {};
    Disclosure disclosure = Disclosure::Fingerprints;
    const ProblemReport* report = nullptr; ///< for the usual hold and the group's counts; must outlive the call
    CommandTarget target {}; ///< of suggested commands
    int batchSize = 10; ///< the most locks that one suggested command releases
    bool isOwn = false; ///< the operator holds the lock
    bool isSingleRead = false; ///< no watch has observed the lock
    bool isShort = false; ///< of one lock: words replace marks, and the reader sees only the decisive evidence
    SuppliedFacts supplied {}; ///< about the only lock, or about the first key of a problem or lead
    bool isForWindow = false; ///< the window has one label for leads and remarks; the CLI's labels are stable

    // Only for the card of a key that was read; see reports/impactcard.h.
    std::optional<KeyMark> mark {}; ///< the operator's, which settles whether the key is a lock
    bool showsValue = false; ///< the token is stated even if the key is not recognized as a lock
    bool isRenewedSinceSelection = false; ///< the reads of a release dialog have seen a renewal
};

} // namespace lockscope
