// SPDX-License-Identifier: GPL-3.0-or-later
#include "shell/firstattempt.h"

#include "common/session.h"
#include "tab/deploymenttab.h"

#include <memory>
#include <utility>

namespace lockscope {

void watchFirstAttempt(DeploymentTab& tab, const std::function<void(const Error&)>& onFailure)
{
    const auto isDecided = std::make_shared<bool>(false);
    const auto decide = [&tab, isDecided, onFailure](const Error& error) {
        if (!std::exchange(*isDecided, true) && error.kind != ErrorKind::Authentication)
            QMetaObject::invokeMethod(
                &tab, [onFailure, error] { onFailure(error); }, Qt::QueuedConnection);
    };

    QObject::connect(&tab, &DeploymentTab::connectionFailed, &tab, decide);
    const Session* session = &tab.session();
    QObject::connect(session, &Session::statusChanged, &tab, [session, isDecided, decide] {
        const WatchStatus& status = session->status();
        if (status.link == LinkState::Ready || status.wasReached())
            *isDecided = true;
        else if (status.link == LinkState::Lost && status.error)
            decide(*status.error);
    });
}

} // namespace lockscope
