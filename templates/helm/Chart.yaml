apiVersion: v2
name: sagascope
description: The migration, consoles and workers of a Sagascope project. You provide the image and the database.
version: 0.1.0
kubeVersion: ">=1.30.0-0" # for the preStop sleep action
