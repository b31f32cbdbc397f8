// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/outcomelink.h"

#include "operations/inspect/lockinspector.h"
#include "redis/link/linkwaiter.h"

#include <QPointer>

namespace lockscope {

namespace {

constexpr auto lookPatience = 3000ms; // for the link

} // namespace

OutcomeLink::OutcomeLink(Connection& connection)
    : QObject(&connection)
    , m_link(connection.makeAnother(this))
{
    m_link->open();
}

void OutcomeLink::look(
    Connection& connection, const Clock& clock, const FamilyRegistry& registry, const QByteArray& key, Handler handler)
{
    auto* outcomelink = connection.findChild<OutcomeLink*>(QString(), Qt::FindDirectChildrenOnly);
    if (!outcomelink)
        outcomelink = new OutcomeLink(connection);
    ++outcomelink->m_looks;
    auto seen = [self = QPointer(outcomelink), handler = std::move(handler)](Result<LockInspection> look) mutable {
        if (self)
            self->endLook();
        handler(std::move(look));
    };
    auto look
        = [&link = *outcomelink->m_link, &clock, &registry, key, seen = std::move(seen)](const Status& up) mutable {
              if (up)
                  inspectLock(link, clock, key, std::move(seen), registry);
              else
                  seen(fail(up.error()));
          };
    new LinkWaiter(*outcomelink->m_link, lookPatience, LinkWaiter::Until::Ready, std::move(look), outcomelink);
}

void OutcomeLink::endLook()
{
    if (--m_looks > 0)
        return;
    setParent(nullptr); // nobody finds it any more
    deleteLater();
}

} // namespace lockscope
