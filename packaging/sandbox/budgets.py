# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
"""AWS Budgets, of which moto 5.2.1 lacks updates, subscribers and tags. Nothing is ever spent, and no mail is sent."""

from typing import Any

Json = dict[str, Any]
DEFAULTS = {
    "CalculatedSpend": {"ActualSpend": {"Amount": "0.0", "Unit": "USD"}},
    "TimePeriod": {"Start": 1767225600, "End": 3706473600},
}


def notification_key(notification: Json) -> tuple[Any, ...]:
    return tuple(notification.get(key) for key in ("NotificationType", "ComparisonOperator", "Threshold"))


class Budgets:
    """The budgets by name, each with its tags and notifications."""

    def __init__(self) -> None:
        self._budgets: dict[str, Json] = {}

    def reset(self) -> None:
        self._budgets.clear()

    def answer(self, action: str, request: Json) -> Json:
        given = request.get("Budget") or request.get("NewBudget") or request
        name = given.get("BudgetName") or request.get("ResourceARN", "").partition("/")[2]
        if action == "DescribeBudgets":
            return {"Budgets": [one["Budget"] for one in self._budgets.values()]}
        if action == "CreateBudget":
            if name in self._budgets:
                return {"__type": "DuplicateRecordException", "Message": f"{name} exists already."}
            alerts = {notification_key(one["Notification"]): one for one in request.get("NotificationsWithSubscribers", [])}
            self._budgets[name] = {"tags": {}, "alerts": alerts}
        if name not in self._budgets:
            return {"__type": "NotFoundException", "Message": f"{name} does not exist."}
        stored = self._budgets.pop(name) if action == "DeleteBudget" else self._budgets[name]
        if given is not request:
            stored["Budget"] = DEFAULTS | given | {"TimePeriod": DEFAULTS["TimePeriod"] | given.get("TimePeriod", {})}
        return self._about(stored, action, request)

    @staticmethod
    def _about(stored: Json, action: str, request: Json) -> Json:
        tags, alerts, alert = stored["tags"], stored["alerts"], notification_key(request.get("Notification", {}))
        tags.update({tag["Key"]: tag for tag in request.get("ResourceTags", [])})
        for key in request.get("ResourceTagKeys", []):
            tags.pop(key, None)
        if action == "CreateNotification":
            alerts[alert] = request
        elif action == "DeleteNotification":
            alerts.pop(alert, None)
        changes = (
            "CreateBudget",
            "UpdateBudget",
            "DeleteBudget",
            "CreateNotification",
            "DeleteNotification",
            "TagResource",
            "UntagResource",
        )
        responses: dict[str, Json] = {
            "DescribeBudget": {"Budget": stored["Budget"]},
            "ListTagsForResource": {"ResourceTags": list(tags.values())},
            "DescribeNotificationsForBudget": {"Notifications": [one["Notification"] for one in alerts.values()]},
            "DescribeSubscribersForNotification": {"Subscribers": alerts.get(alert, {}).get("Subscribers", [])},
        }
        return {} if action in changes else responses.get(action, {"__type": "UnknownOperationException"})
