// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/referee/ednhistory.h"

#include <algorithm>

namespace lockscope {

namespace {

struct EdnEvent {
    qint64 time = 0;
    qint64 process = 0;
    const LockOperation* operation = nullptr;
    bool isCompletion = false;
};

const char* ednType(const EdnEvent& event)
{
    if (!event.isCompletion)
        return "invoke";
    const LockOperation::Outcome outcome = event.operation->outcome;
    return outcome == LockOperation::Outcome::Ok ? "ok" : outcome == LockOperation::Outcome::Refused ? "fail" : "info";
}

} // namespace

void writeEdnHistory(
    const std::vector<LockOperation>& history, int clients, const std::function<void(const QByteArray&)>& write)
{
    std::vector<EdnEvent> events;
    std::vector<qint64> generations(static_cast<size_t>(clients));
    for (const LockOperation& operation : history) {
        if (operation.phase == LockPhase::Renew)
            continue;
        // Jepsen treats an :info operation as running forever, so its client continues under a new process number.
        const bool isUnknown = operation.outcome == LockOperation::Outcome::Unknown;
        const qint64 process = operation.client + clients * generations[operation.client];
        generations[operation.client] += isUnknown ? 1 : 0;
        events.push_back({ operation.invoked, process, &operation, false });
        events.push_back({ isUnknown ? operation.invoked : operation.returned, process, &operation, true });
    }
    std::ranges::stable_sort(events, {}, &EdnEvent::time);
    qint64 index = 0;
    for (const EdnEvent& event : events) {
        const LockOperation& operation = *event.operation;
        write("{:index " + QByteArray::number(index++) + ", :time " + QByteArray::number(event.time)
            + ", :type :" + ednType(event) + ", :process " + QByteArray::number(event.process)
            + ", :f :" + (operation.phase == LockPhase::Acquire ? "acquire" : "release") + ", :value nil, :key "
            + QByteArray::number(operation.key) + (operation.mode == SectionMode::Read ? ", :mode :read}\n" : "}\n"));
    }
}

} // namespace lockscope
