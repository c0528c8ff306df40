# The reconciler of CSIS Studio. Its commented source is core/aws/reconciler.
