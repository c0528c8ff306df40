// SPDX-FileCopyrightText: CSIS Studio contributors
// SPDX-License-Identifier: Apache-2.0
// Networks, subnets, groups and zones, by what the account answered. Nothing is judged unless it was asked; what could not be
// answered is said to be not judged, never to be absent.
#include "core/base/remedies.h"
#include "core/rules/areas.h"
#include "core/rules/findings.h"

#include "core/base/names.h"
#include "core/config/runtimes.h"
#include "core/live/account.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace csis::rules {
namespace {

using live::AccountFacts;
using live::Presence;

// Calls `judge` for every AWS runtime with what its account answered; null when it was not asked, or as another one.
template<class Judge> void eachRuntime(const Subject &subject, Judge judge)
{
    if (!subject.account || subject.account->hasOnlySources)
        return;
    for (const model::AwsRuntime *runtime : config::awsRuntimes(subject.configuration)) {
        const auto facts = subject.account->runtimes.constFind(runtime->name);
        const bool asked = facts != subject.account->runtimes.cend() && facts->region == runtime->region
            && facts->profile == runtime->credentials.profileName;
        judge(*runtime, asked ? &*facts : nullptr);
    }
}

template<class Judge> void eachAccount(const Subject &subject, Judge judge)
{
    eachRuntime(subject, [&](const model::AwsRuntime &runtime, const AccountFacts *facts) {
        if (facts)
            judge(runtime, *facts);
    });
}

template<class Judge> void eachNetwork(const Subject &subject, Judge judge)
{
    eachAccount(subject, [&](const model::AwsRuntime &runtime, const AccountFacts &facts) {
        if (runtime.networking)
            judge(runtime, *runtime.networking, facts);
    });
}

const live::Vpc *defaultVpc(const AccountFacts &facts)
{
    if (!facts.vpcs)
        return nullptr;
    const auto it = std::ranges::find_if(*facts.vpcs, &live::Vpc::isDefault);
    return it == facts.vpcs->cend() ? nullptr : &*it;
}

// The id of the network that a runtime means; empty when that is the default one and nobody knows it.
QString networkOf(const model::AwsNetworking &networking, const AccountFacts &facts)
{
    if (!isReservedWord(networking.network))
        return networking.network;
    const live::Subnet *found = nullptr;
    if (const model::AwsSubnet *subnet = networking.defaultSubnet())
        live::presenceOf(facts.subnets, subnet->subnetId, &found);
    if (found) // as in the generated files
        return found->vpc;
    const live::Vpc *vpc = defaultVpc(facts);
    return vpc ? vpc->id : QString();
}

void judgeIdentity(const Subject &subject, Findings &findings)
{
    eachAccount(subject, [&](const model::AwsRuntime &runtime, const AccountFacts &facts) {
        if (runtime.accountId.isEmpty() || !facts.identity || facts.identity->account == runtime.accountId)
            return;
        Diagnostic &found = findings.add(runtime.ref(), u"account_id"_s,
                                         RuleText::tr("`account_id` is %1, but you are signed in to account %2. Correct it, or sign in to the right account.")
                                   .arg(runtime.accountId, facts.identity->account));
        found.advice.remedies = {Remedies::signIn(runtime.credentials.profileName)};
    });
}

void judgeVpc(const Subject &subject, Findings &findings)
{
    eachNetwork(subject, [&](const model::AwsRuntime &runtime, const model::AwsNetworking &networking, const AccountFacts &facts) {
        if (!isReservedWord(networking.network) && live::presenceOf(facts.vpcs, networking.network) == Presence::Absent)
            findings.add(runtime.ref(), u"networking.network"_s,
                         RuleText::tr("The account has no VPC %1 in this region.").arg(networking.network));
    });
}

void judgeDefaultVpc(const Subject &subject, Findings &findings)
{
    eachNetwork(subject, [&](const model::AwsRuntime &runtime, const model::AwsNetworking &networking, const AccountFacts &facts) {
        if (isReservedWord(networking.network) && facts.vpcs && networkOf(networking, facts).isEmpty())
            findings.add(runtime.ref(), u"networking.network"_s,
                            RuleText::tr("The account has no default VPC in %1. Name a VPC as `network`, with one of its subnets.").arg(runtime.region));
    });
}

void judgeSubnets(const Subject &subject, Findings &findings)
{
    eachNetwork(subject, [&](const model::AwsRuntime &runtime, const model::AwsNetworking &networking, const AccountFacts &facts) {
        const QString vpc = networkOf(networking, facts);
        if (vpc.isEmpty() || live::presenceOf(facts.vpcs, vpc) == Presence::Absent)
            return; // said already
        for (qsizetype i = 0; i < networking.subnets.size(); ++i) {
            const model::AwsSubnet &subnet = networking.subnets[i];
            const live::Subnet *found = nullptr;
            if (subnet.subnetId == "default"_L1) {
                const auto isInZone = [&](const live::Subnet &one) { return one.vpc == vpc && one.zone == subnet.availabilityZone; };
                if (facts.subnets && std::ranges::none_of(*facts.subnets, isInZone))
                    findings.add(runtime.ref(), u"networking.subnets[%1].availability_zone"_s.arg(i),
                                 RuleText::tr("The default VPC has no subnet in %1. Set `availability_zone` to another zone.").arg(subnet.availabilityZone));
                continue;
            }
            const Presence there = live::presenceOf(facts.subnets, subnet.subnetId, &found);
            if (there == Presence::Absent || (found && found->vpc != vpc)) {
                findings.add(runtime.ref(), u"networking.subnets[%1].subnet_id"_s.arg(i),
                             RuleText::tr("Subnet %1 is not in VPC %2.").arg(subnet.subnetId, vpc));
            }
        }
    });
}

void judgeGroups(const Subject &subject, Findings &findings)
{
    eachNetwork(subject, [&](const model::AwsRuntime &runtime, const model::AwsNetworking &networking, const AccountFacts &facts) {
        const auto judge = [&](const QStringList &ids, const QString &key) {
            for (qsizetype i = 0; i < ids.size(); ++i) {
                if (live::presenceOf(facts.groups, ids[i]) == Presence::Absent)
                    findings.add(runtime.ref(), u"networking.%1[%2]"_s.arg(key).arg(i),
                                 RuleText::tr("The account has no security group %1 in this region.").arg(ids[i]));
            }
        };
        judge(networking.additionalSecurityGroups, u"addl_security_groups"_s);
        judge(networking.sshIngressSecurityGroupIds, u"ssh_ingress_security_group_ids"_s);
        // A machine wears groups of its own network alone; those that may connect may be of one that is peered with it.
        const QString vpc = networkOf(networking, facts);
        if (vpc.isEmpty() || live::presenceOf(facts.vpcs, vpc) == Presence::Absent)
            return; // said already
        for (qsizetype i = 0; i < networking.additionalSecurityGroups.size(); ++i) {
            const QString &id = networking.additionalSecurityGroups[i];
            const live::SecurityGroup *found = nullptr;
            live::presenceOf(facts.groups, id, &found);
            if (found && !found->vpc.isEmpty() && found->vpc != vpc)
                findings.add(runtime.ref(), u"networking.addl_security_groups[%1]"_s.arg(i),
                             RuleText::tr("Security group %1 is in VPC %2, not in VPC %3.").arg(id, found->vpc, vpc));
        }
    });
}

// A zone that is closed now may be open tomorrow: the tree is right, and an apply would fail all the same.
void judgeZoneStates(const Subject &subject, Findings &findings)
{
    eachNetwork(subject, [&](const model::AwsRuntime &runtime, const model::AwsNetworking &networking, const AccountFacts &facts) {
        if (!facts.zones)
            return;
        QStringList said;
        const auto judge = [&](const QString &name, const QString &key) {
            const auto zone = std::ranges::find(*facts.zones, name, &live::Zone::name);
            if (zone == facts.zones->cend() || zone->available || said.contains(name))
                return;
            said.append(name);
            findings.add(runtime.ref(), key,
                         RuleText::tr("The zone %1 is not available in AWS now.").arg(name));
        };
        for (qsizetype i = 0; i < networking.availabilityZones.size(); ++i)
            judge(networking.availabilityZones[i].name, u"networking.availability_zones[%1].name"_s.arg(i));
        for (qsizetype i = 0; i < networking.subnets.size(); ++i) {
            const live::Subnet *found = nullptr;
            live::presenceOf(facts.subnets, networking.subnets[i].subnetId, &found);
            if (found)
                judge(found->zone, u"networking.subnets[%1].subnet_id"_s.arg(i));
        }
    });
}

void judgeZonesOfAccount(const Subject &subject, Findings &findings)
{
    eachNetwork(subject, [&](const model::AwsRuntime &runtime, const model::AwsNetworking &networking, const AccountFacts &facts) {
        for (qsizetype i = 0; i < networking.availabilityZones.size() && facts.zones; ++i) {
            const QString &name = networking.availabilityZones[i].name;
            if (std::ranges::find(*facts.zones, name, &live::Zone::name) == facts.zones->cend())
                findings.add(runtime.ref(), u"networking.availability_zones[%1].name"_s.arg(i),
                             RuleText::tr("The account has no zone %1 in %2.").arg(name, runtime.region));
        }
        for (qsizetype i = 0; i < networking.subnets.size(); ++i) {
            const model::AwsSubnet &subnet = networking.subnets[i];
            const live::Subnet *found = nullptr;
            live::presenceOf(facts.subnets, subnet.subnetId, &found);
            if (found && !subnet.availabilityZone.isEmpty() && found->zone != subnet.availabilityZone)
                findings.add(runtime.ref(), u"networking.subnets[%1].availability_zone"_s.arg(i),
                             RuleText::tr("Subnet %1 is in the zone %2, not in %3.").arg(subnet.subnetId, found->zone, subnet.availabilityZone));
        }
    });
}

void checkDns(const Subject &subject, Findings &findings)
{
    eachAccount(subject, [&](const model::AwsRuntime &runtime, const AccountFacts &facts) {
        for (const live::Obstacle &obstacle : facts.networkObstacles.value_or(QList<live::Obstacle>())) {
            Diagnostic &added = findings.add(runtime.ref(), u"networking.network"_s, obstacle.message());
            if (obstacle.kind == live::Obstacle::Kind::PrivateDns)
                added.severity = Severity::Warning;
        }
    });
}

void checkRoles(const Subject &subject, Findings &findings)
{
    eachAccount(subject, [&](const model::AwsRuntime &runtime, const AccountFacts &facts) {
        for (const live::Obstacle &obstacle : facts.roleObstacles.value_or(QList<live::Obstacle>()))
            findings.add(runtime.ref(), u"session_instance_profile"_s, obstacle.message())
                .advice.remedies = {Remedies::prepareAccount()};
    });
}

void checkReadiness(const Subject &subject, Findings &findings)
{
    eachAccount(subject, [&](const model::AwsRuntime &runtime, const AccountFacts &facts) {
        for (const live::Shortfall &shortfall : facts.readiness.shortfalls) {
            Diagnostic &found = findings.add(runtime.ref(), u"region"_s, shortfall.message);
            found.severity = shortfall.isWarning ? Severity::Warning : Severity::Error;
            found.advice = shortfall.advice;
            if (shortfall.needsBootstrap())
                found.advice.remedies.append(shortfall.isRepairedByApply() ? Remedies::review() : Remedies::prepareAccount());
        }
        if (facts.readiness.unchecked.isEmpty())
            return;
        const QString sentence = facts.readiness.uncheckedSentence();
        Diagnostic &note = findings.add(runtime.ref(), u"region"_s, QString(sentence + u' ' + facts.readiness.causesSentence()).trimmed());
        note.severity = Severity::Info;
        note.advice.sentence = sentence;
    });
}

void judgeAnswers(const Subject &subject, Findings &findings)
{
    eachRuntime(subject, [&](const model::AwsRuntime &runtime, const AccountFacts *answered) {
        const bool network = runtime.networking.has_value();
        if (!answered) {
            Diagnostic &found = findings.add(runtime.ref(), u"name"_s,
                                             RuleText::tr("The account was not checked with this region and profile. Check it again."));
            found.advice.remedies = {Remedies::checkAccount()};
            return;
        }
        const AccountFacts &facts = *answered;
        // One reason for all is said once.
        QList<QPair<Error, QStringList>> reasons;
        const auto tell = [&](const auto &answer, const QString &what) {
            if (answer)
                return;
            for (auto &[reason, of] : reasons) {
                if (reason.message == answer.error().message) {
                    of.append(what);
                    return;
                }
            }
            reasons.append({answer.error(), {what}});
        };
        tell(facts.identity, RuleText::tr("identity"));
        if (network) {
            tell(facts.vpcs, RuleText::tr("VPC"));
            tell(facts.subnets, RuleText::tr("subnets"));
            tell(facts.groups, RuleText::tr("security groups"));
            tell(facts.zones, RuleText::tr("availability zones"));
        }
        tell(facts.networkObstacles, RuleText::tr("DNS settings"));
        tell(facts.roleObstacles, RuleText::tr("instance roles"));
        for (const auto &[reason, what] : std::as_const(reasons)) {
            const QString sentence = RuleText::tr("The account could not be queried, so this was not checked: %1. Cause: %2");
            Diagnostic &found = findings.add(runtime.ref(), network ? u"networking"_s : u"name"_s, sentence.arg(what.join(u", "_s), reason.message));
            found.advice = adviceOf(reason);
            if (!found.advice.sentence.isEmpty())
                found.advice.sentence = sentence.arg(what.join(u", "_s), found.advice.sentence);
            if (!facts.identity && found.advice.remedies.isEmpty())
                found.advice.remedies = {Remedies::signIn(runtime.credentials.profileName)};
        }
    });
}

void tellAge(const Subject &subject, Findings &findings)
{
    eachAccount(subject, [&](const model::AwsRuntime &runtime, const AccountFacts &facts) {
        if (!facts.identity)
            return;
        const QString age = live::ageText(subject.account->now - facts.asked);
        Diagnostic &found = findings.add(runtime.ref(), u"name"_s,
                                         RuleText::tr("Answers of account %1 in %2: %3.").arg(facts.identity->account, facts.region, age));
        found.arguments = {{u"runtime"_s, runtime.name}};
    });
}

} // namespace

QList<Rule> accountRules()
{
    return {
        {u"account.identity"_s, Severity::Error, judgeIdentity},
        {u"account.vpc"_s, Severity::Error, judgeVpc},
        {u"account.default-vpc"_s, Severity::Error, judgeDefaultVpc},
        {u"account.subnet"_s, Severity::Error, judgeSubnets},
        {u"account.security-group"_s, Severity::Error, judgeGroups},
        {u"account.zone"_s, Severity::Error, judgeZonesOfAccount},
        {u"account.zone-state"_s, Severity::Warning, judgeZoneStates},
        {u"account.dns"_s, Severity::Error, checkDns},
        {u"account.role-parameters"_s, Severity::Warning, checkRoles},
        {u"account.not-ready"_s, Severity::Error, checkReadiness},
        {u"account.unavailable"_s, Severity::Warning, judgeAnswers},
        {u"account.age"_s, Severity::Info, tellAge},
    };
}

} // namespace csis::rules
