// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "families/familyregistry.h"
#include "operations/model/lockoperation.h"
#include "redis/link/connection.h"

namespace lockscope {

/// A second link beside one that has lost the answer to an act, to look what became of the lock: the old one may be
/// dead though nobody has said so yet. Several look over it at the same time; the last one takes it down.
class OutcomeLink final : public QObject {
    Q_OBJECT
public:
    using Handler = UniqueFunction<void(Result<LockInspection>)>;

    /// `connection`, which owns the second one, `clock` and `registry` outlive the look. The handler is called exactly
    /// once, within some seconds.
    static void look(Connection& connection, const Clock& clock, const FamilyRegistry& registry, const QByteArray& key,
        Handler handler);

private:
    explicit OutcomeLink(Connection& connection);
    void endLook();

    Connection* const m_link;
    int m_looks = 0; // under way
};

} // namespace lockscope
