// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "families/familyregistry.h"
#include "operations/inspect/releasedkey.h"
#include "operations/model/lockoperation.h"

#include <QTimer>

namespace lockscope {

/// Watches one released lock for its next holder. Reads identify the holder: every 10 ms at first, and later more
/// rarely. A ReleasedKey, if the release has one, reveals a hold between two reads. Of several masters, a quorum must
/// agree. The handler is called exactly once, at the latest by the destructor. Engine thread.
class NextHolderWatch final : public QObject {
    Q_OBJECT
public:
    using Handler = UniqueFunction<void(NextHolder)>;

    /// `masters`, `clock` and `registry` outlive it.
    NextHolderWatch(const QList<Connection*>& masters, const Clock& clock, const FamilyRegistry& registry,
        FollowRequest::Lock lock, Handler handler, QObject* parent);
    ~NextHolderWatch() override;
    /// Watches until `window` after `since`, which is now if it is zero.
    void start(SteadyTime since, Milliseconds window);

Q_SIGNALS:
    void finished(); ///< the handler was called

private:
    struct Master {
        Connection* link = nullptr;
        std::shared_ptr<ReleasedKey> released {}; ///< may be null
        SteadyTime readAt {};
        std::optional<Milliseconds> createdAfter {}; ///< as known before the last read
        std::optional<Error> error {}; ///< of the last read
        QByteArrayList newHolders {}; ///< found by the last read
        FamilyId family = FamilyId::None;
        bool isTokenAmbiguous = false; ///< the released token names a holder only together with its owner fields
        bool hasOtherWriter = false; ///< the key has existed without a new holder
    };

    void look();
    void read(size_t index);
    void takeInspection(Master& master, const Result<LockInspection>& seen) const;
    void answered();
    [[nodiscard]] std::optional<NextHolder> identifiedHolder() const;
    [[nodiscard]] std::optional<NextHolder> briefHolder() const;
    [[nodiscard]] NextHolder noHolder(bool isWindowOver) const;
    void finish(NextHolder next);
    [[nodiscard]] qint64 elapsedMs() const;

    const Clock& m_clock;
    const FamilyRegistry& m_registry;
    const FollowRequest::Lock m_lock;
    const QByteArray m_key; // in which the next holder appears
    const qsizetype m_quorum;
    Handler m_handler;
    std::vector<Master> m_masters;
    SteadyTime m_since {};
    Milliseconds m_window { 0 };
    QTimer m_timer;
    int m_awaited = 0;
};

} // namespace lockscope
