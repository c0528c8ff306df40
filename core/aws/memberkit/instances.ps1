# SPDX-FileCopyrightText: CSIS Studio contributors
# SPDX-License-Identifier: Apache-2.0
# Written by `cs-image-system ssh-config`, which replaces this file.
# For Windows PowerShell 5.1 and PowerShell 7. It declares no parameters, so that options such as -i reach ssh.

function New-Machine($Alias, $Project, $Name, $Region, $AwsProfile) {
    $options = @("--region=$Region")
    if ($AwsProfile) { $options += "--profile=$AwsProfile" }
    [pscustomobject]@{ Alias = $Alias; Project = $Project; Name = $Name; Options = $options; Id = ''; State = '' }
}

$machines = @(
    # HOSTS
)

function Write-Note($Text) { [Console]::Error.WriteLine($Text) }

# Returns the words that the AWS CLI printed.
function Invoke-Aws($Machine, [string[]]$Words) {
    $all = $Words + $Machine.Options + '--output' + 'text'
    $printed = aws @all | Out-String
    if ($LASTEXITCODE -ne 0) { throw "$($Machine.Alias): aws $($Words[0, 1]) failed" }
    , @(-split $printed | Where-Object { $_ })
}

function Invoke-Ec2($Machine, [string[]]$Words) {
    $null = Invoke-Aws $Machine (@('ec2') + $Words + '--instance-ids' + $Machine.Id)
}

function Find-Machine($Alias) {
    $machine = $machines | Where-Object { $_.Alias -eq $Alias }
    if (-not $machine) { throw "There is no instance '$Alias'. Choose from: $($machines.Alias)" }
    $found = Invoke-Aws $machine @('ec2', 'describe-instances', '--filters', "Name=tag:csis_config,Values=$($machine.Project)",
        "Name=tag:Name,Values=$($machine.Name)", 'Name=instance-state-name,Values=pending,running,stopping,stopped',
        '--query', 'Reservations[].Instances[].[InstanceId,State.Name]')
    if ($found.Count -lt 2) { throw "${Alias}: no instance has its tags; check the AWS profile" }
    if ($found.Count -gt 2) { throw "${Alias}: several instances have its tags: $found" }
    $machine.Id, $machine.State = $found
    $machine
}

function Start-Machine($Machine) {
    if ($Machine.State -eq 'running') { return }
    Write-Note "Starting $($Machine.Alias)."
    if ($Machine.State -eq 'stopping') { Invoke-Ec2 $Machine 'wait', 'instance-stopped' }
    try {
        if ($Machine.State -ne 'pending') { Invoke-Ec2 $Machine 'start-instances' }
    } catch {
        throw "$($Machine.Alias) did not start. If AWS has no capacity, try again later, or ask your administrator for another type or zone."
    }
    Invoke-Ec2 $Machine 'wait', 'instance-running'
}

function Stop-Machine($Machine, $IsApproved) {
    if ($Machine.State -eq 'stopped') { return }
    if (-not $IsApproved) {
        [Console]::Error.Write("Stop $($Machine.Alias)? This ends everyone's sessions and jobs on it, and erases its instance store, such as /opt/dlami/nvme. [y/N] ")
        if ([Console]::ReadLine() -notin 'y', 'yes') { throw 'Nothing was stopped.' }
    }
    if ($Machine.State -eq 'pending') { Invoke-Ec2 $Machine 'wait', 'instance-running' }
    Invoke-Ec2 $Machine 'stop-instances'
    Invoke-Ec2 $Machine 'wait', 'instance-stopped'
}

# EC2 reports an instance as running before its SSM agent has connected.
function Wait-Agent($Machine) {
    foreach ($try in 0..100) {
        $agent = Invoke-Aws $Machine 'ssm', 'get-connection-status', '--target', $Machine.Id, '--query', 'Status'
        if ($agent -contains 'connected') { return }
        if ($try -eq 0) { Write-Note "Waiting for $($Machine.Alias) to accept connections." }
        Start-Sleep -Seconds 3
    }
    throw "$($Machine.Alias) is running, but its SSM agent has not connected. Ask your administrator."
}

function Assert-Program($Name, $Fix) {
    if (-not (Get-Command $Name -ErrorAction SilentlyContinue)) { throw "$Name is not on PATH. $Fix" }
}

$action, $target = $args[0], $args[1]
$rest = @($args | Select-Object -Skip 2)
$isValid = switch ($action) {
    'status' { -not $rest }
    'start' { $target -and -not $rest }
    'stop' { $target -and "$rest" -in '', '--yes' }
    'connect' { $target }
}
if (-not $isValid) {
    Write-Note 'usage: instances.ps1 status [NAME] | start NAME | stop NAME [--yes] | connect NAME [SSH ARGUMENT...]'
    exit 2
}

$code = 0
try {
    Assert-Program 'aws' 'Install version 2 of the AWS CLI.'
    switch ($action) {
        'status' {
            foreach ($alias in $(if ($target) { $target } else { $machines.Alias })) {
                try {
                    $machine = Find-Machine $alias
                    '{0,-24} {1,-9} {2}' -f $machine.Alias, $machine.State, $machine.Id
                } catch {
                    Write-Note $_.Exception.Message
                    $code = 1
                }
            }
        }
        'start' {
            Start-Machine (Find-Machine $target)
            "$target is running."
        }
        'stop' {
            Stop-Machine (Find-Machine $target) ($rest -contains '--yes')
            "$target is stopped."
        }
        'connect' {
            Assert-Program 'session-manager-plugin' "Install AWS's Session Manager plugin."
            $machine = Find-Machine $target
            Start-Machine $machine
            Wait-Agent $machine
            # -F replaces your own configuration. The kit's comes first, because the first value of a setting counts.
            $both = [IO.Path]::GetTempFileName()
            $kit = [IO.File]::ReadAllText((Join-Path $PSScriptRoot 'ssh_config_windows'))
            [IO.File]::WriteAllText($both, $kit + "Match all`nInclude ~/.ssh/config`n")
            try { ssh -F $both $machine.Alias @rest } finally { Remove-Item -LiteralPath $both }
            $code = $LASTEXITCODE
        }
    }
} catch {
    Write-Note $_.Exception.Message
    $code = 1
}
exit $code
