# The reconciler of CSIS Studio. Its commented source is core/aws/reconciler.
import gzip
import json
import os
import re
import sys
import time
from contextlib import suppress
import base64
import hmac
import urllib.request
import fcntl
import hashlib
import subprocess
import shutil
import tempfile
STATE='/var/lib/csis/'
PROGRAM='/usr/local/sbin/csis-reconcile'
RETRY=75
class Problem(Exception):
	pass
class Waiting(Problem):
	pass
def prepare_process():
	os.umask(18)
	os.chdir('/')
	os.environ['NEEDRESTART_SUSPEND']='1'
	os.environ['PATH']=os.environ.get('PATH','/usr/bin')+':/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin'
def run(*command,ok=(0,),error=Problem,timed_out=''):
	environment=dict(os.environ,LC_ALL='C',DEBIAN_FRONTEND='noninteractive')
	process=subprocess.Popen(list(map(str,command)),stdin=subprocess.DEVNULL,stdout=subprocess.PIPE,stderr=subprocess.PIPE,env=environment)
	output,errors=map(os.fsdecode,process.communicate())
	if process.returncode not in ok:
		message=f'{command[0]} exited with code {process.returncode}: '+' '.join((errors or output).split())[-300:]
		raise error(timed_out if timed_out and process.returncode==124 else message)
	return output
def try_run(*command):
	with suppress(Problem,OSError):
		run(*command)
def read(path):
	with suppress(FileNotFoundError),open(path,'rb')as file:
		return os.fsdecode(file.read())
	return ''
def write(path,text,mode=420):
	if os.path.exists(path)and read(path)==text:
		return
	directory=os.path.dirname(path)
	os.makedirs(directory,exist_ok=True)
	with open(path+'.csis~','wb')as file:
		os.chmod(file.name,mode)
		file.write(os.fsencode(text))
		file.flush()
		os.fsync(file)
	os.rename(file.name,path)
	descriptor=os.open(directory,os.O_RDONLY)
	os.fsync(descriptor)
	os.close(descriptor)
def install_program(source):
	text=f'#!{sys.executable} -I\n{source}'
	is_new=read(PROGRAM)!=text
	write(PROGRAM,text,493)
	return is_new
def wait_limit(seconds):
	return time.monotonic()+int(os.environ.get('CSIS_MOUNT_WAIT',seconds))
def lock(name,flags=0):
	os.makedirs('/run/csis',448,exist_ok=True)
	file=open('/run/csis/'+name,'w')
	fcntl.flock(file,fcntl.LOCK_EX|flags)
	return file
def digest(text):
	return hashlib.sha256(os.fsencode(text)).hexdigest()
def metadata(path):
	base=os.environ.get('AWS_EC2_METADATA_SERVICE_ENDPOINT','http://169.254.169.254')+'/latest/'
	direct=urllib.request.build_opener(urllib.request.ProxyHandler({}))
	request=urllib.request.Request(base+'api/token',b'',{'X-aws-ec2-metadata-token-ttl-seconds':'60'},method='PUT')
	token=direct.open(request,timeout=5).read()
	request=urllib.request.Request(base+'meta-data/'+path,None,{'X-aws-ec2-metadata-token':token})
	return os.fsdecode(direct.open(request,timeout=5).read())
def get_parameter(url,region,keys,name):
	body=json.dumps({'Name':name})
	now=time.strftime('%Y%m%dT%H%M%SZ',time.gmtime())
	headers={'content-type':'application/x-amz-json-1.1','host':url.split('/')[2],'x-amz-date':now,'x-amz-security-token':keys['Token'],'x-amz-target':'AmazonSSM.GetParameter'}
	names,scope=(';'.join(headers),f'{now[:8]}/{region}/ssm/aws4_request')
	request='\n'.join(['POST','/','',*map(':'.join,headers.items()),'',names,digest(body)])
	key=('AWS4'+keys['SecretAccessKey']).encode()
	for text in[*scope.split('/'),'\n'.join(['AWS4-HMAC-SHA256',now,scope,digest(request)])]:
		key=hmac.new(key,text.encode(),'sha256').digest()
	headers['authorization']='AWS4-HMAC-SHA256 Credential='+keys['AccessKeyId']+f'/{scope}, SignedHeaders={names}, Signature={key.hex()}'
	try:
		return json.load(urllib.request.urlopen(urllib.request.Request(url,body.encode(),headers),timeout=10))['Parameter']
	except urllib.error.HTTPError as error:
		code=json.load(error).get('__type','')
		if 'ParameterNotFound' not in code:
			raise Problem(f'cannot read {name}: {code}')from None
def fetch(name=''):
	region=metadata('placement/region')
	url=os.environ.get('AWS_ENDPOINT_URL_SSM')or f'https://ssm.{region}.'+metadata('services/domain')
	keys=json.loads(metadata('iam/security-credentials/'+metadata('iam/security-credentials/')))
	profile=json.loads(metadata('iam/info'))['InstanceProfileArn'].split('/')[-1]
	prefix=f'/csis/{profile}/accounts/'+(name or metadata('instance-id'))
	first=get_parameter(url,region,keys,prefix+'/0')
	if not first:
		return(b'',0)
	count,expected,text=first['Value'].split()
	for index in range(1,int(count)):
		text+=(get_parameter(url,region,keys,f'{prefix}/{index}')or first)['Value'].split()[2]
	if digest(text)!=expected:
		raise Waiting('it is being published')
	return(base64.b64decode(text),first['LastModifiedDate'])
AGENT='amazon-ssm-agent'
def has_command(name):
	return bool(shutil.which(name))or os.path.exists('/snap/'+name)
def own_source(source):
	return source.split('|')[0 if shutil.which('apt-get')else-1]
def start_agent():
	try_run('systemctl','enable','--now','--no-block',AGENT)
def install_from(source):
	source=own_source(source)
	with tempfile.TemporaryDirectory(dir='/root')as directory:
		if '://' in source:
			machine=os.uname().machine
			url=source.format(machine=machine,arch='amd64' if machine=='x86_64' else 'arm64')
			source=directory+'/'+os.path.basename(url)
			with urllib.request.urlopen(url,timeout=30)as response,open(source,'wb')as file:
				shutil.copyfileobj(response,file)
		if source.endswith('.zip'):
			run('unzip','-q',source,'-d',directory)
			run(directory+'/aws/install','-u','-b','/usr/bin')
		elif shutil.which('apt-get'):
			run('apt-get','-qq','--no-remove','install',source,error=Waiting)
		else:
			run('yum','-qy','install',source,error=Waiting)
REPEATS='[Service]\nRestartForceExitStatus=75 SIGALRM\nRestartSec=30\nKillMode=process'
def install_unit(name,settings,program=PROGRAM):
	write(f'/etc/systemd/system/csis-{name}.service',f'[Unit]\nWants=network-online.target\nAfter=network-online.target\n{settings}\nExecStart={program} {name}\nStandardOutput=journal+console\n[Install]\nWantedBy=multi-user.target\n')
LAUNCH_INPUT=STATE+'launch-input'
FIRST_BOOT='\n# first boot\n'
def save_launch_input():
	write(LAUNCH_INPUT,json.dumps([os.fsdecode(sys.stdin.buffer.read()),'fetch' in sys.argv,os.environ.get('GID','')]),384)
def load(declaration):
	name=re.findall('(?m)^program (.*)',declaration)[0]
	program=os.fsdecode(gzip.decompress(fetch(name)[0]))
	if digest(program)!='fa29744b29a0e4dcd503fbff3a33620dc60cb18452090ad6d12f884b5bc72af1':
		raise Problem(name+(' has another digest' if program else ' is not in Parameter Store'))
	with lock('state'):
		if os.path.exists(LAUNCH_INPUT):
			install_program(program)
def install_agent(declaration):
	for source in re.findall(f'(?m)^package {AGENT} (.*)',declaration):
		with suppress(Exception),lock('packages'):
			if not has_command(AGENT):
				try_run('dpkg','--force-confold','--configure','-a')
				try_run('apt-get','-qq','update')
				install_from(source)
			start_agent()
def wait_for_program():
	end=wait_limit(300)
	for text in iter(lambda:read(LAUNCH_INPUT),''):
		declaration=json.loads(text)[0].split(FIRST_BOOT)[0]
		try:
			return load(declaration)
		except Exception as error:
			message=f'csis-launch: FAILED: cannot fetch the reconciler: {error}\n'
		install_agent(declaration)
		if time.monotonic()>end and os.path.exists(LAUNCH_INPUT):
			write(STATE+'launch-failed',message)
			os.write(2,os.fsencode(message))
			run('systemctl','start','--no-block','csis-loader')
			sys.exit(RETRY)
		time.sleep(3)
if __name__=='__main__':
	prepare_process()
	if 'launch' in sys.argv:
		save_launch_input()
		install_unit('loader',f'ConditionPathExists={LAUNCH_INPUT}\n{REPEATS}',sys.argv[0])
		run('systemctl','enable','csis-loader')
	elif not os.path.exists(LAUNCH_INPUT):
		sys.exit()
	wait_for_program()
	os.execl(PROGRAM,PROGRAM,'first-boot')
