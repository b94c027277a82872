# Cutset in Amazon S3, behind CloudFront. CloudFront compresses the files itself.
#
# 1. aws cloudformation deploy --stack-name cutset --template-file s3-cloudfront.yml
#    aws cloudformation describe-stacks --stack-name cutset --query 'Stacks[0].Outputs'
# 2. Unpack cutset-site.zip, and upload it to the bucket that this names. First the files whose names carry a digest
#    of their content, which browsers may keep, then the pages that refer to them:
#
#    aws s3 cp cutset s3://BUCKET --recursive --exclude '*' --include '*-[0-9a-f][0-9a-f][0-9a-f]?????????????[./]*' \
#      --exclude '*.br' --exclude '*.gz' --cache-control 'public, max-age=31536000, immutable'
#    aws s3 cp cutset s3://BUCKET --recursive --exclude '*-[0-9a-f][0-9a-f][0-9a-f]?????????????[./]*' \
#      --exclude '*.br' --exclude '*.gz' --cache-control no-cache

AWSTemplateFormatVersion: "2010-09-09"
Description: Cutset, an interactive course on distributed systems

Resources:
  Bucket:
    Type: AWS::S3::Bucket
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain

  Reader:
    Type: AWS::CloudFront::OriginAccessControl
    Properties:
      OriginAccessControlConfig:
        Name: !Sub "${AWS::StackName}-reader"
        OriginAccessControlOriginType: s3
        SigningBehavior: always
        SigningProtocol: sigv4

  BucketPolicy:
    Type: AWS::S3::BucketPolicy
    Properties:
      Bucket: !Ref Bucket
      PolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: { Service: cloudfront.amazonaws.com }
            Action: s3:GetObject
            Resource: !Sub "${Bucket.Arn}/*"
            Condition:
              StringEquals:
                AWS:SourceArn: !Sub "arn:${AWS::Partition}:cloudfront::${AWS::AccountId}:distribution/${Distribution}"
          # Without this, what does not exist is answered with 403 instead of 404.
          - Effect: Allow
            Principal: { Service: cloudfront.amazonaws.com }
            Action: s3:ListBucket
            Resource: !GetAtt Bucket.Arn
            Condition:
              StringEquals:
                AWS:SourceArn: !Sub "arn:${AWS::Partition}:cloudfront::${AWS::AccountId}:distribution/${Distribution}"

  # S3 knows no folders: a page's address leads to its index.html, and one without its last slash to the one with it.
  Pages:
    Type: AWS::CloudFront::Function
    Properties:
      Name: !Sub "${AWS::StackName}-pages"
      AutoPublish: true
      FunctionConfig:
        Comment: Finds a page's index.html
        Runtime: cloudfront-js-2.0
      FunctionCode: |
        function handler(event) {
          const request = event.request;
          const name = request.uri.split('/').pop();
          if (name === '') {
            request.uri += 'index.html';
          } else if (!name.includes('.')) {
            // Relative, because a browser takes a path that begins with two slashes for another host.
            return { statusCode: 308, headers: { location: { value: './' + name + '/' } } };
          }
          return request;
        }

  Headers:
    Type: AWS::CloudFront::ResponseHeadersPolicy
    Properties:
      ResponseHeadersPolicyConfig:
        Name: !Sub "${AWS::StackName}-headers"
        SecurityHeadersConfig:
          ContentSecurityPolicy:
            Override: true
            ContentSecurityPolicy: "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'; worker-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'"
          ContentTypeOptions: { Override: true }
          ReferrerPolicy: { Override: true, ReferrerPolicy: no-referrer }
          StrictTransportSecurity: { Override: true, AccessControlMaxAgeSec: 31536000 }
        CustomHeadersConfig:
          Items:
            - Header: Permissions-Policy
              Value: camera=(), microphone=(), geolocation=()
              Override: true

  # Any page may frame the labs in embed/, even one opened from disk. Only the course itself may frame the rest.
  FrameHeaders:
    Type: AWS::CloudFront::ResponseHeadersPolicy
    Properties:
      ResponseHeadersPolicyConfig:
        Name: !Sub "${AWS::StackName}-frame-headers"
        SecurityHeadersConfig:
          ContentSecurityPolicy:
            Override: true
            ContentSecurityPolicy: "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'; worker-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'"
          ContentTypeOptions: { Override: true }
          ReferrerPolicy: { Override: true, ReferrerPolicy: no-referrer }
          StrictTransportSecurity: { Override: true, AccessControlMaxAgeSec: 31536000 }
        CustomHeadersConfig:
          Items:
            - Header: Permissions-Policy
              Value: camera=(), microphone=(), geolocation=()
              Override: true

  Distribution:
    Type: AWS::CloudFront::Distribution
    Properties:
      DistributionConfig:
        Enabled: true
        HttpVersion: http2and3
        IPV6Enabled: true
        Origins:
          - Id: bucket
            DomainName: !GetAtt Bucket.RegionalDomainName
            OriginAccessControlId: !GetAtt Reader.Id
            S3OriginConfig: {}
        DefaultCacheBehavior:
          TargetOriginId: bucket
          ViewerProtocolPolicy: redirect-to-https
          Compress: true
          # Amazon's own policy "CachingOptimized": it heeds what the files say, and compresses.
          CachePolicyId: 658327ea-f89d-4fab-a63d-7e88639e58f6
          ResponseHeadersPolicyId: !Ref Headers
          FunctionAssociations:
            - EventType: viewer-request
              FunctionARN: !GetAtt Pages.FunctionARN
        CacheBehaviors:
          - PathPattern: /embed/*
            TargetOriginId: bucket
            ViewerProtocolPolicy: redirect-to-https
            Compress: true
            CachePolicyId: 658327ea-f89d-4fab-a63d-7e88639e58f6
            ResponseHeadersPolicyId: !Ref FrameHeaders
            FunctionAssociations:
              - EventType: viewer-request
                FunctionARN: !GetAtt Pages.FunctionARN
        CustomErrorResponses:
          - ErrorCode: 404
            ResponseCode: 404
            ResponsePagePath: /404.html

Outputs:
  Bucket:
    Value: !Ref Bucket
  Address:
    Value: !Sub "https://${Distribution.DomainName}/"
