#!/bin/sh
while read -r question; do echo stay; done
