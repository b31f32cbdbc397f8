// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"

#include <QFrame>

namespace lockscope {

class Badge;
class ElidedLabel;

/// Which server the window watches, and what is unusual about that: no link, several masters, no rights to write. A
/// connection that stands says nothing but its name.
class ConnectionStrip final : public QFrame {
    Q_OBJECT
public:
    /// The session outlives it.
    explicit ConnectionStrip(const Session& session, QWidget* parent = nullptr);

    /// Whether any certificate is taken for good: a badge that stays.
    void setInsecure(bool insecure);
    void setDemo(bool isDemo); ///< whether the strip says what to try in the demo
    /// The file that is shown while no server is watched; empty: none.
    void setRecording(const QString& file);

private:
    void refresh();

    const Session& m_session;
    Badge* m_link;
    Badge* m_nodes; ///< of several masters
    ElidedLabel* m_title;
    Badge* m_readOnly;
    Badge* m_sandbox;
    Badge* m_insecure;
    ElidedLabel* m_demoHint;
    QString m_recording;
};

/// `redis 7.0.15 · master · db 0`, as far as known.
[[nodiscard]] QString serverText(const WatchStatus& status);

} // namespace lockscope
