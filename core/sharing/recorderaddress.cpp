// SPDX-License-Identifier: GPL-3.0-or-later
#include "sharing/recorderaddress.h"

#include "sharing/sharingtext.h"

#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

constexpr QLatin1StringView sshRecorderScheme("ssh://");
constexpr QLatin1StringView kubeRecorderScheme("kube://");

Result<RecorderAddress> parseSshRecorder(const QString& text)
{
    // The path passes through the login shell of the remote account.
    static const QRegularExpression plainPath(QStringLiteral("\\A/[-A-Za-z0-9._/@+]+\\z"));
    const qsizetype slash = text.indexOf(u'/');
    const Result<SshDestination> destination = parseSshDestination(text.left(slash));
    if (slash < 0 || !destination || !plainPath.match(text.sliced(slash)).hasMatch())
        return fail(ErrorKind::Usage,
            SharingText::tr("an SSH address must be ssh://[USER@]HOST[:PORT]/PATH, where PATH consists of letters, "
                            "digits and the characters - . _ / @ +"));
    return RecorderAddress { text.sliced(slash), *destination };
}

} // namespace

QString RecorderAddress::text() const
{
    if (kube)
        return kubeRecorderScheme + kube->text();
    return ssh ? QString(sshRecorderScheme + ssh->text() + path) : path;
}

Result<RecorderAddress> parseRecorderAddress(const QString& text)
{
    if (text.startsWith(sshRecorderScheme))
        return parseSshRecorder(text.sliced(sshRecorderScheme.size()));
    if (text.startsWith(kubeRecorderScheme)) {
        return parseKubeTarget(text.sliced(kubeRecorderScheme.size())).transform([](const KubeTarget& target) {
            return RecorderAddress { {}, {}, target };
        });
    }
    if (text.isEmpty() || text.contains(u"://") || !std::ranges::all_of(text, [](QChar c) { return c.isPrint(); }))
        return fail(ErrorKind::Usage,
            SharingText::tr("a recorder's address must be a socket path, ssh://[USER@]HOST[:PORT]/PATH or "
                            "kube://[CONTEXT/]NAMESPACE/TARGET"));
    return RecorderAddress { text };
}

} // namespace lockscope
